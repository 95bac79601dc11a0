package ledger

// Act is the type of a ledger command. The numbers are part of signed and stored commands, so none may ever change.
type Act uint8

// These commands change the federation of balai or its members. Officers are the people who govern the federation
// by signing decisions, and a quorum is the number of them who must sign one.
const (
	Genesis  Act = 1  // The founding balai create the federation.
	Invite   Act = 2  // A member allows a new balai to ask to join the federation.
	Request  Act = 3  // The inviting member files the invited balai's request to join, with its keys.
	Approve  Act = 4  // Any member records the signature of one federation officer on a proposed decision.
	Activate Act = 5  // Any member admits a new balai, once enough federation officers have signed its request to join.
	Rotate   Act = 6  // A member replaces its own signing, TLS or encryption key.
	Suspend  Act = 7  // Two federation officers bar a balai from sending commands and connecting for 72 hours.
	Revoke   Act = 8  // A quorum of the federation's officers expels a balai permanently.
	Relocate Act = 9  // A member changes its own network address.
	Succeed  Act = 10 // A quorum of the federation's officers merges one balai into another.
	Renew    Act = 11 // A member that was restored from a backup returns with a new Raft id.
	Anchor   Act = 12 // A member records the latest hash of its audit log, so that later tampering with that log can be detected.
	Seat     Act = 13 // A voter changes the set of Raft voters within fixed limits, or a quorum of the federation's officers does.
	Council  Act = 14 // A quorum of the federation's officers changes who the officers are, their quorum or the number of Raft voters.
	Switch   Act = 15 // A quorum of the federation's officers puts a new version of the ledger's rules in force.
	Tick     Act = 16 // A voter advances the ledger's time, so that deadlines also pass while nothing else happens.
	Resume   Act = 17 // The ledger itself lets a temporarily barred balai take part again when its time is over.
	Reassign Act = 18 // The federation's officers give a case to another balai, because the responsible one has long been silent.
	Recover  Act = 19 // The federation's officers let one surviving node start a new Raft group after most voters were lost.
	Leave    Act = 20 // A balai that has no open case, transfer or referral leaves the federation.
	SetBack  Act = 21 // The federation's officers reset the ledger's time to the voters' clocks after it has jumped ahead.
	Void     Act = 22 // The federation's officers invalidate what a balai's replaced keys signed from a given ledger event on.
)

// These commands are the steps of a handoff, which is either the transfer of a case or a referral for a service while
// the case stays where it is. The table in moves.go says whether the sending or the receiving balai may take each step.
const (
	Offer         Act = 32
	Accept        Act = 33
	Wait          Act = 34 // The receiving balai puts the person on its waiting list.
	Ask           Act = 35
	Answer        Act = 36
	Decline       Act = 37
	Redirect      Act = 38
	Withdraw      Act = 39
	Expire        Act = 40 // The ledger itself ends a transfer or referral that the receiving balai has not answered in time.
	Depart        Act = 41
	Cancel        Act = 42 // The sending balai asks to cancel a transfer that the receiving balai has already accepted.
	ConfirmCancel Act = 43
	Lapse         Act = 44 // The ledger itself ends an accepted transfer whose person did not arrive in time.
	Receive       Act = 45 // The receiving balai confirms the person's arrival. No other step makes it responsible for the case.
	Start         Act = 46 // The balai to which a person was referred starts or resumes the service.
	Hold          Act = 47
	Report        Act = 48 // The balai to which a person was referred reports the outcome of the service.
	Close         Act = 49 // The balai that referred a person confirms that it has read the outcome of the service.
	Deliver       Act = 50 // The receiving balai's node confirms that a proposed transfer or referral has reached it.
	Read          Act = 51 // One balai of a transfer or referral confirms that it has read the other's last message.
	Fade          Act = 52 // The ledger itself deletes the last message of an ended transfer or referral if it stays unread too long.
)

// introducedIn maps a type of command to the version of the ledger's rules that added it. Unlisted types exist in every version.
var introducedIn = map[Act]uint16{Leave: 2, SetBack: 3, Void: 4}

// MinVersion returns the lowest version of the ledger's rules that allows a type of command on a kind of record. A
// node puts that version into its commands, so that nodes that were not upgraded yet can still read them.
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

// ParseAct returns the type of command that has this name, such as "offer", or false if there is none.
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

// The reasons with a lower number than Malformed are temporary: the same command may succeed later. The others are permanent.
const (
	NotRefused     Reason = 0
	NoFederation   Reason = 1 // The federation is not founded yet, so the ledger accepts only a Genesis command.
	NotInForce     Reason = 2 // The command needs a newer version of the ledger's rules than the federation uses.
	UnknownKey     Reason = 3 // The signing key belongs to no member, though it may be admitted later.
	ActorSuspended Reason = 4
	PeerNotActive  Reason = 5  // The other balai that the command names is not an active member now.
	LeaseNotOver   Reason = 6  // The case cannot go to another balai: the responsible one has not been silent long enough.
	TooSoon        Reason = 7  // The voters changed too recently, or the command names a date that is still too far ahead.
	OverBudget     Reason = 8  // The balai has sent more commands than its rate limit allows for now.
	NotYet         Reason = 9  // The command depends on something that is not in the ledger yet.
	TooManyOpen    Reason = 10 // The balai has too many open invitations, or an officer too many decisions that still lack signatures.
	StillNeeded    Reason = 11 // The balai cannot go: it has an open handoff or, before version 6, a case, or its vote is needed.

	Malformed       Reason = 32
	WrongFederation Reason = 33
	BadSignature    Reason = 34
	KeyRetired      Reason = 35 // The signing key was replaced, or its balai was expelled from the federation.
	IDTaken         Reason = 36 // A different command of the same member already has this id.
	MovedOn         Reason = 37 // Another command has changed the same record since the sender last saw it, so this one is out of date.
	NotYours        Reason = 38 // This balai may not take the step: it is the other balai's, or this balai is not involved at all.
	NotNow          Reason = 39 // The command is not allowed in the current state of the transfer or other record that it changes.
	OldSealKey      Reason = 40 // The payload is encrypted for a key that the recipient has replaced. The sender must encrypt it again.
	NotCustodian    Reason = 41
	CaseMoved       Reason = 42 // The record of who has the case changed since the sender saw it, or another transfer is open.
	TooFewOfficers  Reason = 43
	BadInvitation   Reason = 44 // The invitation is unknown, used, expired, or for another balai.
	BadTerms        Reason = 45 // A field of the command has a value that this type of command does not allow.
	WrongPayload    Reason = 46 // The attached encrypted message is missing, not allowed, too large, or differs from its signed hash.
	WrongContent    Reason = 47 // The hash of the case file that was received differs from the hash that the sender announced.
	NoSuch          Reason = 48 // The balai, transfer, referral or case that the command is about does not exist.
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
