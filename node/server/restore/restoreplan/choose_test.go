package restoreplan

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"

	"serasi/node/cluster/health"
)

type (
	said = map[Question]bool
	done = map[Action]bool
)

func TestEachLossHasItsStep(t *testing.T) {
	notReverted := func(more said) said {
		more[WasReverted] = false
		return more
	}
	without := &Node{Members: 2, HasLedger: true, NoMajority: true}
	deadlocked := NodeOf(health.Checkup{Balais: make([]health.Contact, 4), Group: &health.Following{Voters: 5, Reachable: 3, Event: 9}})
	outdated := NodeOf(health.Checkup{Balais: make([]health.Contact, 3), Group: &health.Following{Voters: 3, Event: 9, Ahead: "SRK"}})
	overruled := func(n *Node, watched time.Duration) Facts {
		answers := notReverted(said{RecoverAtMember: false, OverruleMember: true})
		return Facts{Folder: Intact, Node: n, Said: answers, Done: done{Overrule: true}, Watched: watched}
	}
	restored := &Node{Members: 2, NoMajority: true}
	for name, tt := range map[string]struct {
		facts Facts
		want  Plan
	}{
		"an empty folder": {Facts{}, Plan{Case: NewDisk, Action: Ask, Question: WhichBackup}},
		"a damaged file":  {Facts{Folder: Damaged}, Plan{Case: DamagedFile, Action: Repair}},
		"a lost root key": {Facts{Folder: Locked}, Plan{Case: LostRootKey, Action: Unlock}},
		"a current file":  {Facts{Backup: &Backup{Members: 2, FindsLedger: true}}, Plan{Case: NewDisk, Action: FromFile}},
		"a restart after the request for a recovery": {
			Facts{Folder: Intact, Node: &Node{Members: 2, HasLedger: true}, Said: notReverted(said{}), Done: done{Request: true}},
			Plan{Case: LostMajority, Action: Stop, Awaits: Answers},
		},
		"an old file": {
			Facts{Backup: &Backup{Members: 2, FindsLedger: true, MayBeOld: true}},
			Plan{Case: NewDisk, Action: Ask, Question: WhichInvitation},
		},
		"a lone balai's file": {Facts{Backup: &Backup{}}, Plan{Case: LoneBalai, Action: Ask, Question: NobodyJoined}},
		"others have joined since": {
			Facts{Backup: &Backup{}, Said: said{NobodyJoined: false, WhichInvitation: false}},
			Plan{Case: NewDisk, Action: Stop, Awaits: AnInvitation},
		},
		"a reverted voter asks its backup peers first": {
			Facts{Folder: Intact, StoredVoters: 3, Said: said{WasReverted: true}},
			Plan{Case: Reverted, Action: AskPeers},
		},
		"and fetches what they have": {
			Facts{Folder: Intact, StoredVoters: 3, PeersHaveMore: true, Said: said{WasReverted: true}, Done: done{AskPeers: true}},
			Plan{Case: BehindPeers, Action: Ask, Question: ReplaceFolder},
		},
		"no review begins before they have answered": {
			Facts{Folder: Intact, Node: &Node{Members: 2, AwaitsPeers: true}, Said: said{WasReverted: true}, Done: done{Rejoin: true}},
			Plan{Case: Reverted, Action: Watch, Awaits: TheNode},
		},
		"a new ledger has no event yet": {
			Facts{Folder: Intact, Node: &Node{}, HasOfficerKeys: true, Said: said{NobodyJoined: true}, Done: done{Found: true}},
			Plan{Action: Watch, Awaits: TheNode},
		},
		"a lone balai's damaged ledger": {
			Facts{Folder: Intact, Node: &Node{HasLedger: true, Damaged: true}, Said: notReverted(said{})},
			Plan{Case: LoneLedger, Action: Request},
		},
		"a reverted voter rejoins before it starts": {
			Facts{Folder: Intact, StoredVoters: 3, Said: said{WasReverted: true}, Done: done{AskPeers: true}},
			Plan{Case: Reverted, Action: Rejoin},
		},
		"voters that are only unreachable": {
			Facts{Folder: Intact, Node: without, Said: notReverted(said{VotersAreLost: false})},
			Plan{Case: LostMajority, Action: Stop, Awaits: Majority},
		},
		"voters that are lost": {
			Facts{Folder: Intact, Node: without, Said: notReverted(said{VotersAreLost: true})},
			Plan{Case: LostMajority, Action: Request},
		},
		"an election may still end": {
			Facts{Folder: Intact, Node: deadlocked, Said: notReverted(said{})},
			Plan{Action: Watch, Awaits: TheNode},
		},
		"voters that answer and elect nobody": {
			Facts{Folder: Intact, Node: deadlocked, Watched: settleTime, Said: notReverted(said{RecoverAnyway: false})},
			Plan{Case: LostMajority, Action: Stop, Awaits: Election},
		},
		"the officers end that by a recovery": {
			Facts{Folder: Intact, Node: deadlocked, Watched: settleTime, Said: notReverted(said{RecoverAnyway: true})},
			Plan{Case: LostMajority, Action: Request},
		},
		"a member has more than the voters": {
			Facts{Folder: Intact, Node: outdated, Said: notReverted(said{})},
			Plan{Case: Outdated, Action: Ask, Question: RecoverAtMember},
		},
		"the officers recover from that member": {
			Facts{Folder: Intact, Node: outdated, Said: notReverted(said{RecoverAtMember: true})},
			Plan{Case: Outdated, Action: Stop, Awaits: RecoveryAtMember},
		},
		"the officers overrule that member": {
			Facts{Folder: Intact, Node: outdated, Said: notReverted(said{RecoverAtMember: false, OverruleMember: true})},
			Plan{Case: Outdated, Action: Overrule},
		},
		"the officers wait for a voter with its events": {
			Facts{Folder: Intact, Node: outdated, Said: notReverted(said{RecoverAtMember: false, OverruleMember: false})},
			Plan{Case: Outdated, Action: Stop, Awaits: VoterWithEvents},
		},
		"an election may follow the overruling": {overruled(without, 0), Plan{Case: Outdated, Action: Watch, Awaits: TheNode}},
		"other voters still heed the member": {
			overruled(without, electionTime), Plan{Case: Outdated, Action: Stop, Awaits: OtherOverrulings},
		},
		"the overruling has led to a leader": {overruled(&Node{HasLedger: true, HasLeader: true, IsLevel: true}, 0), Plan{Action: Finish}},
		"the voters that approved a fetch get time to be heard": {
			Facts{Folder: Intact, Node: &Node{Members: 2, FindsLedger: true, NoMajority: true}, Done: done{Fetch: true}},
			Plan{Action: Watch, Awaits: TheNode},
		},
		"but only until the node has settled": {
			Facts{Folder: Intact, Node: &Node{Members: 2, FindsLedger: true, NoMajority: true}, Done: done{Fetch: true}, Watched: settleTime},
			Plan{Case: LostMajority, Action: Stop, Awaits: Majority},
		},
		"nobody has a ledger": {Facts{Folder: Intact, Node: restored}, Plan{Case: AllLost, Action: Ask, Question: AllAreLost}},
		"another balai has founded anew": {
			Facts{Folder: Intact, Node: &Node{Members: 1, KeysRefused: true}, Invitation: &Invitation{IsToNewFederation: true}},
			Plan{Case: AllLost, Action: Move},
		},
		"nothing is lost": {
			Facts{Folder: Intact, Node: &Node{HasLedger: true, HasLeader: true, IsLevel: true}, Said: notReverted(said{})},
			Plan{Action: Finish},
		},
	} {
		if got := Choose(tt.facts); got != tt.want {
			t.Errorf("%s: %+v, want %+v", name, got, tt.want)
		}
	}
}

var (
	actions = []Action{
		Unlock, Repair, FromFile, Fetch, SetAside, AskPeers, Start, Rejoin, RejoinInvited, Found, Move, Request, Recover, Suspend, GiveLinks,
		Overrule,
	}
	questions = []Question{
		WhichBackup, WhichInvitation, WhichOfficerKeys, WasReverted, NobodyJoined, UseFileNow, VotersAreLost, AllAreLost, IsFounder,
		NewServerIsGone, OthersAreRight, OwnIsRight, ReplaceFolder, ForgotPassphrase, LinksAtHand, RecoverAnyway,
		RecoverAtMember, OverruleMember,
	}
)

// drawn sets each flag of a T with a chance of one in four, and each count to 0, 1 or 2.
func drawn[T any](dice *rand.Rand) *T {
	value := new(T)
	for _, field := range reflect.ValueOf(value).Elem().Fields() {
		if field.Kind() == reflect.Bool {
			field.SetBool(dice.IntN(4) == 0)
		}
		if field.Type() == reflect.TypeFor[int]() {
			field.SetInt(dice.Int64N(3))
		}
	}
	return value
}

func drawFacts(dice *rand.Rand) Facts {
	f := *drawn[Facts](dice)
	f.Folder, f.Watched = Folder(min(dice.IntN(8), int(Intact))), time.Duration(dice.IntN(3)*dice.IntN(20))*time.Minute
	if dice.IntN(2) == 0 {
		f.Backup = drawn[Backup](dice)
	}
	if dice.IntN(3) == 0 {
		f.Invitation = drawn[Invitation](dice)
	}
	if f.Folder == Intact && dice.IntN(5) > 0 {
		f.Node = drawn[Node](dice)
	}
	f.Said, f.Done, f.Failed = said{}, map[Action]bool{}, map[Action]bool{}
	for _, q := range questions {
		if dice.IntN(4) > 0 {
			f.Said[q] = dice.IntN(2) == 0
		}
	}
	for _, a := range actions {
		f.Done[a], f.Failed[a] = dice.IntN(10) == 0, dice.IntN(20) == 0
	}
	return f
}

func TestNoFactsLeadToAStepThatNeedsAPersonsWord(t *testing.T) {
	dice := rand.New(rand.NewPCG(1, 2))
	seen := map[Action]bool{}
	for range 50_000 {
		f := drawFacts(dice)
		p := Choose(f)
		seen[p.Action] = true
		_, wasAsked := f.Said[p.Question]
		mayFound := f.Said[NobodyJoined] || f.Said[AllAreLost] && f.Said[IsFounder]
		isAlone := f.Node != nil && f.Node.Members == 0
		mayRecover := isAlone || f.Said[VotersAreLost] || f.Said[OwnIsRight] || f.Said[RecoverAnyway]
		for fault, is := range map[string]bool{
			"repeats a step":             f.Done[p.Action] || f.Failed[p.Action],
			"asks twice":                 p.Action == Ask && wasAsked,
			"founds on its own":          p.Action == Found && !mayFound,
			"recovers on its own":        slices.Contains([]Action{Request, Recover}, p.Action) && !mayRecover,
			"overrules on its own":       p.Action == Overrule && !f.Said[OverruleMember],
			"gives up a folder":          p.Action == SetAside && !f.Said[ReplaceFolder],
			"ends before staff can work": p.Action == Finish && (!f.Node.IsLevel || f.Node.AwaitsReview || f.Node.KeysRefused),
			"ends while it lacks work":   p.Action == Finish && f.Node.LacksWork,
			"does not say what it needs": p.Action == Stop && p.Awaits == "",
			"waits without an end":       p.Action == Watch && f.Watched > 30*time.Minute,
		} {
			if is {
				t.Fatalf("%+v %s: %+v, %+v", p, fault, f, f.Node)
			}
		}
	}
	for _, a := range actions {
		if !seen[a] {
			t.Errorf("no facts led to %s", a)
		}
	}
}
