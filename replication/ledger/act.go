package ledger

// Act is the type of a command. The numbers are signed and stored, so a new act gets a new number and none is ever changed.
type Act uint8

// These acts change the federation or its members. A quorum is the number of federation officers who must sign a decision.
const (
	Genesis  Act = 1  // The founding balai create the federation.
	Invite   Act = 2  // A member allows the balai with a given code to ask to join.
	Request  Act = 3  // The inviting member files the invited balai's request to join, with its keys.
	Approve  Act = 4  // Any member records one officer's signature on a motion.
	Activate Act = 5  // Any member admits a balai whose request a quorum of officers has signed.
	Rotate   Act = 6  // A member replaces its own signing, TLS or sealing key.
	Suspend  Act = 7  // Two officers bar a member from commands and connections for 72 hours.
	Revoke   Act = 8  // A quorum of officers bars a member permanently.
	Relocate Act = 9  // A member changes its own network address.
	Succeed  Act = 10 // A quorum of officers merges one balai into another.
	Renew    Act = 11 // A member that was restored from a backup returns with a new Raft id.
	Anchor   Act = 12 // A member records the latest hash of its audit log, so that later changes to that log show.
	Seat     Act = 13 // A voter changes the set of Raft voters within the limits of seatByRule, or a quorum of officers does.
	Council  Act = 14 // A quorum of officers changes the list of officers, the quorum or the number of voter seats.
	Switch   Act = 15 // A quorum of officers puts a new version of the ledger's rules in force.
	Tick     Act = 16 // A voter advances the ledger's time, so that deadlines also pass while nothing else happens.
	Resume   Act = 17 // The ledger itself ends a suspension whose time is over.
	Reassign Act = 18 // A quorum of officers gives a case to another balai, after its custodian was silent for longer than Lease.
	Recover  Act = 19 // A quorum of officers lets one surviving node start a new Raft group after most voters were lost.
	Leave    Act = 20 // A member that is responsible for no case or handoff leaves the federation.
	SetBack  Act = 21 // A quorum of officers resets the ledger's time to the voters' clocks after it has jumped ahead.
	Void     Act = 22 // A quorum of officers invalidates what a member's retired keys signed from a given event on.
)

// These acts are the steps of a handoff, which is a transfer or a referral. The table in moves.go says who may take each step.
const (
	Offer         Act = 32
	Accept        Act = 33
	Wait          Act = 34 // The destination puts the person on its waiting list.
	Ask           Act = 35
	Answer        Act = 36
	Decline       Act = 37
	Redirect      Act = 38
	Withdraw      Act = 39
	Expire        Act = 40 // The ledger itself ends an offer that was not answered in time.
	Depart        Act = 41
	Cancel        Act = 42 // The source asks to cancel a transfer that the destination has already accepted.
	ConfirmCancel Act = 43
	Lapse         Act = 44 // The ledger itself ends an accepted transfer whose person did not arrive in time.
	Receive       Act = 45 // The destination confirms the arrival. This is the only step of a handoff that moves custody.
	Start         Act = 46 // The destination of a referral starts or resumes the service.
	Hold          Act = 47
	Report        Act = 48 // The destination of a referral reports the outcome.
	Close         Act = 49 // The source of a referral confirms that it has read the outcome.
	Deliver       Act = 50 // The destination's node confirms that it has received the offer. The stage does not change.
	Read          Act = 51 // One side confirms that it has read the other side's last message. The stage does not change.
	Fade          Act = 52 // The ledger itself deletes the last message of an ended handoff that nobody has read in time.
)

// introducedIn maps an act to the ledger version that added it. An act that is missing here exists in every version.
var introducedIn = map[Act]uint16{Leave: 2, SetBack: 3, Void: 4}

// MinVersion returns the lowest ledger version that allows an act on a kind of subject. A node signs its commands with that
// version, so that members that were not upgraded yet can still read them.
func MinVersion(a Act, on SubjectKind) uint16 {
	if a == Reassign && on == OfHandoff {
		return 2
	}
	return max(1, introducedIn[a])
}

var actNames = map[Act]string{
	Genesis: "genesis", Invite: "invite", Request: "request", Approve: "approve", Activate: "activate", Rotate: "rotate",
	Suspend: "suspend", Revoke: "revoke", Relocate: "relocate", Succeed: "succeed", Renew: "renew", Anchor: "anchor",
	Seat: "seat", Council: "council", Switch: "switch", Tick: "tick", Resume: "resume", Reassign: "reassign", Recover: "recover",
	Leave: "leave", SetBack: "set-back", Void: "void",

	Offer: "offer", Accept: "accept", Wait: "wait", Ask: "ask", Answer: "answer", Decline: "decline", Redirect: "redirect",
	Withdraw: "withdraw", Expire: "expire", Depart: "depart", Cancel: "cancel", ConfirmCancel: "confirm-cancel",
	Lapse: "lapse", Receive: "receive", Start: "start", Hold: "hold", Report: "report", Close: "close",
	Deliver: "deliver", Read: "read", Fade: "fade",
}

func (a Act) String() string {
	if s, ok := actNames[a]; ok {
		return s
	}
	return "unknown act"
}

// ParseAct returns the act with that name.
func ParseAct(name string) (Act, bool) {
	for a, s := range actNames {
		if s == name {
			return a, true
		}
	}
	return 0, false
}

// Reason says why the ledger refused a command. The numbers are sent between nodes, so a new reason gets a new number and
// none is ever changed.
type Reason uint8

// The reasons below Malformed are temporary: the same command may succeed later. The others are final; see [Reason.Final].
const (
	NotRefused     Reason = 0
	NoFederation   Reason = 1 // The federation is not founded yet, so the ledger accepts only a Genesis command.
	NotInForce     Reason = 2 // The command has a newer version than the one that is in force.
	UnknownKey     Reason = 3 // The signing key belongs to no member, though it may be admitted later.
	ActorSuspended Reason = 4
	PeerNotActive  Reason = 5  // The other balai that the command names is not an active member now.
	LeaseNotOver   Reason = 6  // The case cannot be reassigned, because its custodian was heard from within Lease.
	TooSoon        Reason = 7  // The voters changed too recently, or the command names a date that is still too far ahead.
	OverBudget     Reason = 8  // The member has sent more commands than its budget allows for now.
	NotYet         Reason = 9  // The command depends on something that is not in the ledger yet.
	TooManyOpen    Reason = 10 // The member has too many open invitations, or the officer too many open motions.
	StillNeeded    Reason = 11 // The balai cannot leave, because it is responsible for a case or a handoff, or is the only voter.

	Malformed       Reason = 32
	WrongFederation Reason = 33
	BadSignature    Reason = 34
	KeyRetired      Reason = 35 // The signing key was replaced, or its member was revoked.
	IDTaken         Reason = 36 // A different command of the same member already has this id.
	MovedOn         Reason = 37 // Another command has changed the subject meanwhile, so Command.Prev is out of date.
	NotYours        Reason = 38 // The act belongs to the other side, or the member is no party to the subject.
	NotNow          Reason = 39 // The act is not allowed at the subject's current stage.
	OldSealKey      Reason = 40 // The payload is encrypted for a key that the recipient has replaced. The sender must encrypt it again.
	NotCustodian    Reason = 41
	CaseMoved       Reason = 42 // The custody of the case has changed since the offer was made, or another transfer of it is open.
	TooFewOfficers  Reason = 43
	BadInvitation   Reason = 44 // The invitation is unknown, used, expired, or for another balai.
	BadTerms        Reason = 45 // A field of the command has a value that its act does not allow.
	WrongPayload    Reason = 46 // The payload is missing, not allowed, too large, or does not match its signed digest.
	WrongContent    Reason = 47 // The digest of the received case file differs from the digest in the offer.
	NoSuch          Reason = 48 // The member, handoff or case that the command is about does not exist.
)

var reasonNames = map[Reason]string{
	NoFederation: "no federation yet", NotInForce: "version not in force", UnknownKey: "unknown key",
	ActorSuspended: "actor suspended", PeerNotActive: "other balai not active", LeaseNotOver: "lease not over", TooSoon: "too soon",
	OverBudget: "over budget", NotYet: "not yet", TooManyOpen: "too many open", StillNeeded: "still needed",
	Malformed: "malformed", WrongFederation: "another federation", BadSignature: "bad signature", KeyRetired: "key retired",
	IDTaken: "id taken", MovedOn: "moved on", NotYours: "not yours", NotNow: "not now", OldSealKey: "old sealing key",
	NotCustodian: "not custodian", CaseMoved: "case moved", TooFewOfficers: "too few officers", BadInvitation: "bad invitation",
	BadTerms: "bad terms", WrongPayload: "wrong payload", WrongContent: "wrong content", NoSuch: "no such subject",
}

func (r Reason) String() string { return reasonNames[r] }

// Final reports whether the ledger will always refuse this command, so that there is no point in sending it again.
func (r Reason) Final() bool { return r >= Malformed }
