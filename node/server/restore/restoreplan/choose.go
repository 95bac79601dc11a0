package restoreplan

import "time"

const (
	// settleTime is how long a node that has just started may take to hear the others.
	settleTime = 3 * time.Minute
	// electionTime is how long voters that are free to vote may take to elect a leader.
	electionTime = 90 * time.Second
	// linksAfter is how long the review waits for the node to catch up, which may show that there is more to do.
	linksAfter = 20 * time.Second
	// PeersTime is how long a silent backup peer is waited for. A node asks it once a minute.
	PeersTime = 90 * time.Second
	// patience is how long a run waits for people.
	patience = 30 * time.Minute
)

// Choose returns the next step. It never repeats one that was taken, and it founds or recovers a federation only on a
// person's word: no silence tells a lost server from an unreachable one. Only a lone balai is not asked about others.
func Choose(f Facts) Plan {
	p := f.byFolder()
	if f.Done[p.Action] || f.Failed[p.Action] {
		p = stop(p.Case, AnotherFault)
	}
	hasOpenRequest := f.Done[Request] && !f.Done[Recover]
	awaitsNode := p.Action == Watch && p.Awaits == TheNode
	if hasOpenRequest && awaitsNode { // it has just restarted, and does not miss its majority yet
		p = stop(LostMajority, Answers)
	}
	waitsForPeople := p.Action == Stop || p.Action == Watch && (p.Awaits != TheNode || f.Watched >= linksAfter)
	if waitsForPeople && f.owesLinks() {
		return f.links(p)
	}
	return p
}

func (f Facts) byFolder() Plan {
	switch {
	case f.Folder == Empty:
		return f.fromNothing()
	case f.Folder == Locked:
		return do(LostRootKey, Unlock)
	case f.Folder == Damaged && f.Failed[Repair]:
		return f.ifSo(DamagedFile, ReplaceFolder, f.withInvitation(DamagedFile, SetAside), stop(DamagedFile, AnotherFault))
	case f.Folder == Damaged:
		return do(DamagedFile, Repair)
	case f.Node == nil:
		return f.stopped()
	}
	return f.running(*f.Node)
}

func (f Facts) fromNothing() Plan {
	b := f.Backup
	switch {
	case b == nil && !f.wasAsked(WhichBackup):
		return ask(NewDisk, WhichBackup)
	case f.Invitation != nil && f.Invitation.IsToNewFederation:
		return do(AllLost, FromFile)
	case f.Invitation != nil:
		return do(NewDisk, Fetch)
	case f.HasRequest:
		return f.after(NewDisk, WhichInvitation, do(NewDisk, Fetch))
	case b == nil:
		return f.withInvitation(NewDisk, Fetch)
	case b.Members == 0:
		return f.ifSo(LoneBalai, NobodyJoined, do(LoneBalai, FromFile), f.withInvitation(NewDisk, Fetch))
	case b.MayBeOld || b.KeysRefused || !b.FindsLedger:
		return f.after(NewDisk, WhichInvitation, f.ifSo(NewDisk, UseFileNow, do(NewDisk, FromFile), stop(NewDisk, AnInvitation)))
	}
	return do(NewDisk, FromFile)
}

// stopped lets a reverted voter rejoin before it starts, because its vote could make the ledger lose a transfer.
func (f Facts) stopped() Plan {
	switch {
	case f.Failed[Start] && f.AsksAtStart && !f.Done[Unlock]:
		return f.ifSo(LostRootKey, ForgotPassphrase, do(LostRootKey, Unlock), stop("", AnotherFault))
	case f.StoredVoters > 0 && f.mayBeReverted():
		return ask(Reverted, WasReverted)
	case f.StoredVoters > 1 && f.Said[WasReverted] && !f.Done[Rejoin]:
		if !f.Done[AskPeers] && !f.Failed[AskPeers] {
			return do(Reverted, AskPeers)
		}
		return f.fetchOr(f.PeersHaveMore, do(Reverted, Rejoin))
	}
	return do("", Start)
}

func (f Facts) fetchLaterWork() Plan {
	return f.ifSo(BehindPeers, ReplaceFolder, f.withInvitation(BehindPeers, SetAside), stop(BehindPeers, HeadsDecision))
}

// fetchOr prefers the backup peers' copy, which makes the other step needless. If that copy cannot be had now, the
// node must still become safe to work on.
func (f Facts) fetchOr(lacksWork bool, other Plan) Plan {
	if p := f.fetchLaterWork(); lacksWork && p.Action != Stop {
		return p
	}
	return other
}

func (f Facts) awaitsPeers(n Node) bool {
	mayLackWork := n.AwaitsPeers && !n.LacksWork && !f.Done[Fetch]
	return mayLackWork && f.Watched < PeersTime
}

// AwaitsOnlyPeers reports whether the node has caught up, and waits to hear whether a backup peer has later work.
func (f Facts) AwaitsOnlyPeers() bool {
	return f.Node != nil && f.Node.IsLevel && f.awaitsPeers(*f.Node)
}

func (f Facts) mayBeReverted() bool {
	hasNewInstance := f.Done[FromFile] || f.Done[Fetch] || f.Done[Rejoin] || f.Done[RejoinInvited] || f.Done[Found] || f.Done[Move]
	isUnderWay := hasNewInstance || f.Done[Repair] || f.Done[GiveLinks] || f.wasAsked(LinksAtHand)
	return !f.wasAsked(WasReverted) && !isUnderWay
}

func (f Facts) running(n Node) Plan {
	showsRevert := n.Reverted && !f.wasAsked(WasReverted)
	wasDealtWith := n.AwaitsReview && !n.SuspendedItself
	hidesRevert := n.HasLedger && !wasDealtWith && f.mayBeReverted()
	awaitsFirstEvent := f.Done[Found] && !n.HasLedger && f.Watched < settleTime
	switch {
	case awaitsFirstEvent:
		return Plan{Action: Watch, Awaits: TheNode}
	case n.Replaced:
		return f.ifSo(Replaced, NewServerIsGone, do(Replaced, Rejoin), stop(Replaced, NewServer))
	case showsRevert || hidesRevert:
		return ask(Reverted, WasReverted)
	case n.Superseded:
		return do(Superseded, Rejoin)
	}
	if p, isOpen := f.afterRevert(n); isOpen {
		return p
	}
	switch {
	case n.Diverged:
		own := f.ifSo(Diverged, OwnIsRight, f.recover(LostMajority), stop(Diverged, Decision))
		return f.ifSo(Diverged, OthersAreRight, do(Diverged, Rejoin), own)
	case n.Reverted && !f.Said[WasReverted]:
		return stop(Diverged, Decision)
	case n.KeysRefused && n.Members == 0:
		return f.ifSo(LoneBalai, NobodyJoined, f.found(LoneBalai), f.withInvitation(RefusedKeys, RejoinInvited))
	case n.KeysRefused && !n.AwaitsOfficers:
		return f.withInvitation(RefusedKeys, RejoinInvited)
	case n.IsOutdated: // before a fetch from the backup peers, which needs a leader
		overrule := f.ifSo(Outdated, OverruleMember, do(Outdated, Overrule), stop(Outdated, VoterWithEvents))
		return f.ifSo(Outdated, RecoverAtMember, stop(Outdated, RecoveryAtMember), overrule)
	case f.Done[Overrule] && !n.HasLeader:
		return f.awaitElection()
	case n.LacksWork:
		return f.fetchLaterWork()
	case n.AwaitsOfficers:
		return f.watch(NewDisk, Approval, patience)
	}
	return f.byLedger(n)
}

// awaitElection follows an overruling. Each voter decides for itself, so the others may still heed the member.
func (f Facts) awaitElection() Plan {
	if f.Watched >= electionTime {
		return stop(Outdated, OtherOverrulings)
	}
	return Plan{Case: Outdated, Action: Watch, Awaits: TheNode}
}

// afterRevert suspends access last, because a waiting review tells a repeated run that all this was done.
func (f Facts) afterRevert(n Node) (p Plan, isOpen bool) {
	mustRejoin := n.Members > 0 && !f.Done[Rejoin]
	switch {
	case !f.Said[WasReverted]:
		return p, false
	case mustRejoin && !n.IsSoleVoter:
		return f.fetchOr(n.LacksWork, do(Reverted, Rejoin)), true
	case !f.Done[Suspend] && mustRejoin: // the only voter: no other balai could invite it
		return do(Reverted, Suspend), true
	case !f.Done[Suspend] && f.awaitsPeers(n): // a fetch has a review of its own
		return Plan{Case: Reverted, Action: Watch, Awaits: TheNode}, true
	case !f.Done[Suspend]:
		return f.fetchOr(n.LacksWork, do(Reverted, Suspend)), true
	case mustRejoin: // nobody could take it back, and another member may have the longer ledger
		return stop(Reverted, RecoveryElsewhere), true
	}
	return p, false
}

func (f Facts) byLedger(n Node) Plan {
	isSettled := f.Watched >= settleTime
	if f.Done[Fetch] && !isSettled { // a majority has just approved the keys, and the node may not hear it yet
		n.NoMajority = false
	}
	// A voter that answers may still be of no use, for example one that has found itself reverted.
	n.NoMajority = n.NoMajority || n.HasLedger && !n.HasLeader && isSettled
	isAloneAndDamaged := n.Members == 0 && (n.Damaged || n.DamagedAgain)
	isDeadlocked := n.ElectsNobody && isSettled && f.mayRecover()
	cannotReturn := n.Damaged && (n.IsSoleVoter || isSettled)
	switch {
	case !n.HasLedger && n.Members == 0:
		return f.ifSo(LoneBalai, NobodyJoined, f.found(LoneBalai), f.withInvitation(NewDisk, RejoinInvited))
	case !n.HasLedger && f.Invitation != nil && f.Invitation.IsToNewFederation:
		return do(AllLost, Move)
	case !n.HasLedger && !n.FindsLedger && (n.NoMajority || isSettled):
		anew := f.ifSo(AllLost, IsFounder, f.found(AllLost), f.withInvitation(AllLost, RejoinInvited))
		return f.ifSo(AllLost, AllAreLost, anew, stop(LostMajority, Majority))
	case !n.HasLedger && n.NoMajority: // only a node with a ledger can recover it
		return stop(LostMajority, Majority)
	case isAloneAndDamaged: // there is nobody to wait for, or to call lost
		return f.recover(LoneLedger)
	case n.DamagedAgain && !n.IsSoleVoter:
		return do(FailingLedger, Rejoin)
	case isDeadlocked:
		return f.ifSo(LostMajority, RecoverAnyway, f.recover(LostMajority), stop(LostMajority, Election))
	case n.NoMajority && f.mayRecover() || cannotReturn || n.DamagedAgain:
		return f.ifSo(LostMajority, VotersAreLost, f.recover(LostMajority), stop(LostMajority, Majority))
	case n.NoMajority && isSettled:
		return stop(LostMajority, Majority)
	case !n.IsLevel && f.Watched >= patience:
		return stop("", AnotherFault)
	case !n.IsLevel, f.awaitsPeers(n):
		return Plan{Action: Watch, Awaits: TheNode}
	case n.AwaitsReview:
		return f.watch("", Review, patience)
	}
	return Plan{Action: Finish}
}

// mayRecover is false for a new instance, which the ledger does not list yet.
func (f Facts) mayRecover() bool { return !f.Done[Rejoin] && !f.Done[Recover] }

func (f Facts) recover(c Case) Plan {
	switch {
	case f.HasAnswers && !f.Failed[Recover]:
		return do(c, Recover)
	case !f.Done[Request]:
		return do(c, Request)
	}
	return stop(c, Answers)
}

func (f Facts) found(c Case) Plan {
	if f.HasOfficerKeys {
		return do(c, Found)
	}
	return f.after(c, WhichOfficerKeys, stop(c, OfficerKeys))
}

func (f Facts) withInvitation(c Case, a Action) Plan {
	switch {
	case f.Invitation == nil:
		return f.after(c, WhichInvitation, stop(c, AnInvitation))
	case a == RejoinInvited && f.Invitation.IsToNewFederation:
		return do(AllLost, Move)
	}
	return do(c, a)
}

func (f Facts) owesLinks() bool {
	isTold := f.Done[GiveLinks] || f.Done[Suspend] || f.Failed[GiveLinks]
	return f.Node != nil && f.Node.AwaitsReview && !isTold
}

// links asks first unless this run has suspended access, because new links make the first reviewer begin again.
func (f Facts) links(then Plan) Plan {
	if f.Done[FromFile] || f.Done[Fetch] || f.Done[Repair] {
		return do(then.Case, GiveLinks)
	}
	return f.ifSo(then.Case, LinksAtHand, then, do(then.Case, GiveLinks))
}

func (f Facts) watch(c Case, what Awaited, atMost time.Duration) Plan {
	if f.Watched >= atMost {
		return stop(c, what)
	}
	return Plan{Case: c, Action: Watch, Awaits: what}
}

func (f Facts) wasAsked(q Question) bool {
	_, was := f.Said[q]
	return was
}

// after asks a question once, and then returns the given plan.
func (f Facts) after(c Case, q Question, then Plan) Plan { return f.ifSo(c, q, then, then) }

func (f Facts) ifSo(c Case, q Question, yes, no Plan) Plan {
	switch {
	case !f.wasAsked(q):
		return ask(c, q)
	case f.Said[q]:
		return yes
	}
	return no
}

func ask(c Case, q Question) Plan    { return Plan{Case: c, Action: Ask, Question: q} }
func do(c Case, a Action) Plan       { return Plan{Case: c, Action: a} }
func stop(c Case, what Awaited) Plan { return Plan{Case: c, Action: Stop, Awaits: what} }
