package access

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

// A "no" is a row like any other, and goes back with the disk. So a node that comes back from a backup or a
// copy trusts nothing that lets somebody in, until two people have gone through it: see review.go. That is
// one row, which the places ask that let somebody in: the authorizer, tokens, links, the store of partners'
// accounts, and the features that take a code.

// SuspensionRow is the row of Settings that holds a Suspension. There is none while access is as usual.
var SuspensionRow = stored.Setting[suspension]{ID: "suspension"}

// Why access is suspended. The words are stored.
const (
	AfterBackup  = "backup"  // the node was restored
	AfterKeepers = "keepers" // it was restored from the balai that kept its copy
	AfterCopy    = "copy"    // its folder is a copy, or its machine was put back
	AfterRevert  = "revert"  // the node has found by itself that it lacks later work
)

// A Suspension says for which time a node knows nothing.
type Suspension struct {
	Cause string    `json:"cause,omitempty" doc:"backup, keepers, copy, or revert"`
	Known time.Time `json:"known,omitzero" doc:"The node knows nothing of the time from then until since; absent if not even that is known"`
	Since time.Time `json:"since,omitzero" doc:"When access was suspended"`
}

// suspension is the stored row.
type suspension struct {
	Suspension
	Links  []string `json:"links,omitempty"`  // hashes of the codes that nobody has used
	Tokens []string `json:"tokens,omitempty"` // ids of those that were made since: no clock decides that
	First  reviewer `json:"first,omitzero"`

	// HiddenAgain has the former groups of the cases that a repeated revocation has put into all groups.
	HiddenAgain map[domain.CaseID][]domain.ConfidentialityGroup `json:"hiddenAgain,omitempty"`
	// PeerAnswered is set once a backup peer has told which access has ended: see NotePeerAnswered.
	PeerAnswered bool `json:"peerAnswered,omitempty"`
	// ReviewRoles has the roles that a revocation has taken from the last head or IT admin. They count only for the review.
	ReviewRoles map[domain.UserID][]domain.Role `json:"reviewRoles,omitempty"`
}

// reviewer is the first of the two.
type reviewer struct {
	User domain.UserID `json:"user"`
	At   time.Time     `json:"at"`
}

func suspensionOf(tx domain.Tx) (s suspension, on bool, err error) {
	on, err = SuspensionRow.Get(tx, &s)
	return s, on, wrapError("suspension", err)
}

func (s suspension) put(tx domain.Tx) error {
	return SuspensionRow.Put(tx, s)
}

// Suspend suspends all access, and returns the codes of the two links of the review. known is when the
// backup was made; zero: not known. A review that was under way begins again, for the longer time.
// A node without accounts has nothing to suspend, and gets no codes.
func (t AuditTrail) Suspend(tx domain.Tx, cause string, known time.Time) (codes []string, err error) {
	if any, err := anyAccount(tx); err != nil || !any {
		return nil, err
	}
	s := Suspension{Cause: cause, Known: known.UTC(), Since: t.nowOrLater(known)}
	if err := restorestate.AddGap(tx, restorestate.Gap{From: s.Known, To: s.Since}); err != nil {
		return nil, err
	}
	return t.suspend(tx, s)
}

// nowOrLater is the present time, or at if the clock is behind it. A new or reverted machine may not know the time
// yet, and nothing old may pass for new.
func (t AuditTrail) nowOrLater(at time.Time) time.Time {
	if now := t.now(); now.After(at) {
		return now.UTC()
	}
	return at.UTC()
}

func (t AuditTrail) suspend(tx domain.Tx, next Suspension) (codes []string, err error) {
	before, again, err := suspensionOf(tx)
	if err != nil {
		return nil, err
	}
	s := suspension{Suspension: next, HiddenAgain: before.HiddenAgain, ReviewRoles: before.ReviewRoles}
	if again && before.Known.Before(s.Known) {
		s.Known = before.Known
	}
	if again && s.Cause == AfterRevert { // what people have said of this node still holds
		s.Cause = before.Cause
	}
	for _, of := range []domain.Tx{tx, partnerTx{tx}} { // a backup holds no session, but a copy does
		var hashes []string
		if err := eachRow(of, sessionsTable, "", func(hash string, _ session) { hashes = append(hashes, hash) }); err != nil {
			return nil, err
		}
		for _, hash := range hashes {
			if err := of.Delete(table.Sessions, domain.NodeOwner, hash); err != nil {
				return nil, err
			}
		}
	}
	if err := cameBackRow.Put(tx, s.Since); err != nil {
		return nil, err
	}
	return t.beginReview(tx, s, "suspend access")
}

// cameBackRow is the row of Settings with the time of the last suspension. It outlives the review.
var cameBackRow = stored.Setting[time.Time]{ID: "came back"}

// CameBackAt returns when this node last came back from a backup or a copy; zero if it never did.
func CameBackAt(tx domain.Tx) (at time.Time, err error) {
	_, err = cameBackRow.Get(tx, &at)
	return at, err
}

// LastAt returns when the last line was written; zero if there is none that can be read.
func (t AuditTrail) LastAt(tx domain.Tx) time.Time {
	count, _, _ := t.Head(tx) // the time only informs, and a damaged trail must not keep a node from starting
	line, _ := getLine(tx, count)
	return line.At
}

// beginReview stores s with two new links, and with nobody who has gone through the list.
func (t AuditTrail) beginReview(tx domain.Tx, s suspension, act string) (codes []string, err error) {
	codes = []string{newCode(), newCode()}
	s.Links, s.First = []string{hashOf(foldCode(codes[0])), hashOf(foldCode(codes[1]))}, reviewer{}
	if err := s.put(tx); err != nil {
		return nil, err
	}
	return codes, t.Record(tx, lineOf(domain.Actor{Via: "machine"}, act, domain.Done, s.Cause))
}

// SuspensionOf returns the suspension in force, if there is one.
func SuspensionOf(tx domain.Tx) (_ Suspension, on bool, _ error) {
	s, on, err := suspensionOf(tx)
	return s.Suspension, on, err
}

// The refusals of a suspended node.
const (
	suspendedAct     = "this node was restored, and this waits until two people have checked who has access; ask the kepala balai, and see the page Pemulihan"
	suspendedToken   = "this node was restored, and this token is suspended until two people have checked who has access; sign in with your password, or ask the kepala balai"
	suspendedOutside = "the balai is checking its system after a fault; try again tomorrow, or call the balai"
)

// NotSuspended refuses what the authorizer cannot tell from the daily work, and that must wait for the
// review all the same: giving somebody a way in, and taking all data out.
func NotSuspended(tx domain.Tx) error { return refuseIfSuspended(tx, suspendedAct) }

func refuseIfSuspended(tx domain.Tx, words string) error {
	_, on, err := suspensionOf(tx)
	if on {
		return domain.Forbidden.Because("%s", words)
	}
	return err
}

// OpenCode returns the id of what the hash of a code opens, in the table of a table hook. The error is
// NotFound if that is nothing. A code that is right, but was made before access was suspended, gets
// its id and an error that is Invalid with the field "code".
func OpenCode(tx domain.Tx, k feature.TableHooks, hash string) (id string, err error) {
	found, err := stored.As[string](k.Table).Get(tx, domain.NodeOwner, hash, &id)
	if err != nil {
		return "", err
	}
	if !found || revocation.IsEnding(tx, k.Table, hash) {
		return "", domain.NotFound.Because("there is no such record")
	}
	_, made, err := k.Opens(tx, id)
	if err != nil {
		return "", err
	}
	return id, admitCode(tx, made)
}

func admitCode(tx domain.Tx, made time.Time) error {
	s, on, err := suspensionOf(tx)
	if on && !made.After(s.Since) {
		return domain.JoinFieldErrors(domain.FieldError{
			Field: "code",
			Words: "is right, but waits while the balai checks its system; keep it and try again tomorrow, or call the balai",
		})
	}
	return err
}

// admitToken refuses a token from before the suspension.
func admitToken(tx domain.Tx, t Token) error {
	s, on, err := suspensionOf(tx)
	if on && !slices.Contains(s.Tokens, t.ID) {
		return domain.Unknown.Because(suspendedToken)
	}
	return err
}

// noteNewToken lets a sign-in at a terminal work during a suspension. A token that lasts longer would
// outlive a review that has not seen it.
func noteNewToken(tx domain.Tx, t Token) error {
	s, on, err := suspensionOf(tx)
	switch {
	case !on:
		return err
	case t.Expires.After(t.Created.AddDate(0, 0, 1)):
		return domain.Forbidden.Because(suspendedAct)
	}
	s.Tokens = append(s.Tokens, t.ID)
	return s.put(tx)
}

// goesOn are the acts that people cannot do without for some hours. Any other, also one that is
// added later, waits for the review.
var goesOn = map[domain.Action]bool{
	domain.Register: true, domain.Find: true, ServeCounter: true, AnswerRequests: true, Outreach: true,
	domain.ReadCase: true, domain.FollowUp: true, domain.AddToCase: true, domain.WriteCase: true, Assist: true,
	domain.Assign: true, domain.Entrust: true, domain.PrepareAnswer: true, domain.Arrive: true, domain.BreakGlass: true,
	domain.ReadStatus: true, domain.ManageNode: true, domain.ReadAudit: true, Watch: true,
	WatchHandoffs: true, CountHandoffs: true, ReadDirectory: true,
	ChooseKeepers: true, // only to allow all work on a node that is behind; the other use cases ask NotSuspended
}

// goesOnOnceAnswered are the acts that also go on once a backup peer has answered. A revocation can leave nobody on duty,
// and a house without its nurse.
var goesOnOnceAnswered = map[domain.Action]bool{domain.SetDuty: true}

func goesOnDuringSuspension(act domain.Action, peerAnswered bool) bool {
	return goesOn[act] || peerAnswered && goesOnOnceAnswered[act]
}

// checkSuspension narrows what the authorizer would allow. byException says that only a place in a team,
// duty or an emergency allows it. Until a backup peer has answered, those and grants give only the narrow view of care.
func checkSuspension(tx domain.Tx, by domain.Actor, act domain.Action, c *domain.Case, byException bool) error {
	isConfidential := c != nil && c.NeedsGrant()
	isRoutine := goesOn[act] && !byException && !isConfidential
	if tx == nil || isRoutine {
		return nil
	}
	s, on, err := suspensionOf(tx)
	if !on {
		return err
	}
	hides := act == domain.GrantSecrecy && c != nil // whoever went into hiding since must not wait, nor a "stop"
	mayGoOn := goesOnDuringSuspension(act, s.PeerAnswered) || hides || by.TakesBack
	showsNoFile := by.ForCare || act == domain.Entrust
	switch {
	case !mayGoOn:
		return domain.Forbidden.Because(suspendedAct)
	case s.PeerAnswered, showsNoFile:
		return nil
	case byException && act != Assist:
		return domain.Forbidden.Because(suspendedAct)
	case !isConfidential, by.OnlyAdds && c.Lead == by.User, by.TakesBack:
		return nil
	}
	return checkSuspendedSecret(tx, *c)
}

// checkSuspendedSecret closes what is secret, also to its lead, unless the person was registered here
// since the suspension, or a backup peer has answered.
func checkSuspendedSecret(tx domain.Tx, c domain.Case) error {
	s, on, err := suspensionOf(tx)
	if !on || s.PeerAnswered {
		return err
	}
	if c.Opened.IsZero() && c.ID != "" { // lists ask with a part of the case
		c, _ = domain.CaseOf(tx, c.ID) // one that cannot be read stays closed
	}
	if c.Opened.After(s.Since) && c.From == "" && c.By != "" {
		return nil
	}
	return domain.Forbidden.Because(suspendedAct)
}

// ClosedForReview reports whether a case is secret and waits for the review. A use case that takes
// something back is let in all the same, and must then give nothing of the case out.
func ClosedForReview(tx domain.Tx, u domain.Unopened) bool {
	return u.May(tx, reviewAuthorizer{}, domain.Actor{}, "") != nil
}

// reviewAuthorizer refuses only what the review closes.
type reviewAuthorizer struct{}

func (reviewAuthorizer) Check(tx domain.Tx, _ domain.Actor, _ domain.Action, c *domain.Case) error {
	if c == nil || !c.NeedsGrant() {
		return nil
	}
	return checkSuspendedSecret(tx, *c)
}

// A SecretCase is all that its lead sees of a secret case while access is suspended.
type SecretCase struct {
	ID     domain.CaseID `json:"id" doc:"It takes notes"`
	Number string        `json:"number"`
	Alert  string        `json:"alert,omitempty" doc:"What whoever looks after the person must know at once"`
}

// secretCasesOf returns the open cases that by leads, and that the suspension alone closes to them.
func (a *Accounts) secretCasesOf(tx domain.Tx, by domain.Actor) (ids []domain.CaseID, err error) {
	adding := by
	adding.OnlyAdds = true
	err = domain.CasesTable.ScanAll(domain.UnguardedTx(tx), func(_, _ string, decode func(*domain.Case) error) (bool, error) {
		var c domain.Case
		if err := decode(&c); err != nil || c.Lead != by.User || !teamIsAtWork(c) {
			return true, err
		}
		if a.authorizer.Check(tx, by, domain.ReadCase, &c) != nil && a.authorizer.Check(tx, adding, domain.ReadCase, &c) == nil {
			ids = append(ids, c.ID)
		}
		return true, nil
	})
	return ids, err
}
