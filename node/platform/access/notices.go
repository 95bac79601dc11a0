package access

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// Kinds of notices. They are stored: add, never rename.
const (
	NoticeGlass    = "break glass" // a case was opened in an emergency
	NoticeMisused  = "misuse"      // a review found that it should not have been
	NoticeErasure  = "erasure"     // an erasure waits for its second person
	NoticeRequest  = "request"     // a person asked something of their data
	NoticeIncident = "incident"    // data may have got out
	NoticeTeam     = "team"        // somebody became member of a team
	NoticeRefused  = "refused "    // a step of a handoff does not count; followed by the act
	NoticeEpisode  = "new episode" // a case was opened for the person of another one
	NoticeLetter   = "letter"      // a letter to a partner is signed: it has to be brought there
	NoticeAsked    = "asked after" // somebody who may not know of a case looked for its person; About: the case they opened
	NoticeHere     = "here"        // the person of a case is at the counter
	NoticeCircular = "circular"    // the officers published something for all balai; About: its id, By: its title
	NoticeFreed    = "place free"  // a balai needs the place no more that somebody held for it; About: its question
	NoticeReport   = "report"      // the report of a month was signed; About: the month
	NoticeClosed   = "closed day"  // somebody is expected on a Day that was closed since; About: the page of the appointment

	NoticeOverruled = "overruled" // a proposal for the head was not followed; About: its page, if its author may still open it

	NoticeUnsent = "erased unsent" // an erasure destroyed what a balai was still owed; About: the erasure, By: those balai

	// Of a hold on erasure. About is the case, and By the code of the other balai.
	NoticeHoldUntold    = "hold untold"     // the node of that balai has not taken the hold, so somebody must phone
	NoticeHoldEndUntold = "hold end untold" // nor its end
	NoticeHoldEnded     = "hold ended"      // that balai has ended a hold that came here with the case

	NoticeOldCopy = "old copy" // the last good backup is kept beyond its term, because the database is damaged

	NoticeMerger     = "merger"      // this balai merges into another, or another into it; By: the name of the merged one
	NoticeMergerDone = "merger done" // its cases have moved; the same
	NoticeFormDraft  = "form draft"  // only the head may publish a draft; About: the form's code, By: its title

	NoticeWebhook     = "webhook"     // nothing is sent to a partner's program any more; About: the partner's code, By: its name
	NoticeUndelivered = "undelivered" // it has refused one event at each try; the same

	NoticeAdminAsked = "admin asked" // root on the server asks for a new admin IT; About: the TwoPersonRequest, By: who it would be
	NoticeAdminMade  = "admin made"  // that was carried out; the same
)

// A Notice tells one user that something happened that they must know of. It
// holds no content of a case.
type Notice struct {
	ID     string        `json:"id"`
	To     domain.UserID `json:"to"`
	Kind   string        `json:"kind"`
	At     time.Time     `json:"at"`
	Case   domain.CaseID `json:"case,omitempty"`
	Number string        `json:"number,omitempty"` // of the case
	About  string        `json:"about,omitempty"`  // id of what it tells of
	By     string        `json:"by,omitempty"`     // who did it

	Urgency domain.Urgency `json:"urgency,omitempty"` // of somebody at the counter
	Day     domain.Day     `json:"day,omitempty"`     // that was closed
}

var NoticesTable = stored.Table[Notice]{Name: table.Notices}

// maxNotices is how many of one account are kept; the oldest go.
const maxNotices = 200

func noticeRow(n Notice) string { return string(n.To) + " " + n.ID }

// Tell writes a notice to each of these accounts.
func (a *Accounts) Tell(tx domain.Tx, n Notice, to ...domain.UserID) error {
	n.At = a.clock().UTC()
	slices.Sort(to)
	for _, user := range slices.Compact(to) {
		n.To, n.ID = user, SortableID(n.At)
		if n.Kind == NoticeAsked {
			if err := onceADay(tx, &n); err != nil {
				return err
			}
		}
		if err := NoticesTable.Put(tx, domain.NodeOwner, noticeRow(n), n); err != nil {
			return fmt.Errorf("notice: %w", err)
		}
	}
	return nil
}

// oldCopyRow is the row of Settings with the time of the damage that NoticeOldCopy has told of.
var oldCopyRow = stored.Setting[time.Time]{ID: "told of old copy"}

// TellOfOldCopy gives NoticeOldCopy to those who answer for privacy, once for the damage that began at since.
func TellOfOldCopy(tx domain.Tx, a *Accounts, since time.Time) error {
	var told time.Time
	if _, err := oldCopyRow.Get(tx, &told); err != nil || told.Equal(since) {
		return err
	}
	to, err := activeAccounts(tx, account.answersForPrivacy)
	if err != nil {
		return err
	}
	if err := a.Tell(tx, Notice{Kind: NoticeOldCopy}, to...); err != nil {
		return err
	}
	return oldCopyRow.Put(tx, since)
}

// onceADay lets n replace that day's notice about the same case, so that five searches for a name
// make one notice. It keeps the About of the earlier notice if n has none.
func onceADay(tx domain.Tx, n *Notice) error {
	n.ID = fmt.Sprintf("%012x%.20s", n.At.Truncate(24*time.Hour).UnixMilli(), string(n.Case))
	var before Notice
	if _, err := NoticesTable.Get(tx, domain.NodeOwner, noticeRow(*n), &before); err != nil {
		return fmt.Errorf("notice: %w", err)
	}
	n.About = cmp.Or(n.About, before.About)
	return nil
}

// activeAccounts returns the accounts in use that wanted picks.
func activeAccounts(tx domain.Tx, wanted func(account) bool) (ids []domain.UserID, err error) {
	err = eachAccount(tx, func(row account) bool {
		if !row.Disabled && wanted(row) {
			ids = append(ids, row.ID)
		}
		return true
	})
	return ids, err
}

// watchers are those who must know what happened outside the usual way to a
// case: its lead, the supervisors of its unit, the kepala balai and the data
// protection officers.
func watchers(tx domain.Tx, c domain.Case) ([]domain.UserID, error) {
	return supervisorsAnd(tx, c, func(row account) bool { return row.ID == c.Lead || row.answersForPrivacy() })
}

// answersForPrivacy reports whether an account is that of a kepala balai or a data protection officer.
func (a account) answersForPrivacy() bool { return answersForPrivacy(a.Roles) }

// AnswerableForPrivacy returns the open accounts of the heads and the data protection officers.
func AnswerableForPrivacy(tx domain.Tx) ([]domain.UserID, error) {
	return activeAccounts(tx, account.answersForPrivacy)
}

// Heads returns the open accounts of the heads of the balai.
func Heads(tx domain.Tx) ([]domain.UserID, error) {
	return activeAccounts(tx, func(row account) bool { return slices.Contains(row.Roles, domain.Head) })
}

// TellWatchers gives a notice to the lead of a case, the supervisors of its unit, and those who answer for privacy.
func (a *Accounts) TellWatchers(tx domain.Tx, c domain.Case, n Notice) error {
	to, err := watchers(tx, c)
	if err != nil {
		return err
	}
	return a.Tell(tx, n, to...)
}

// counterResponders are those who can come for somebody whom nobody looks after yet.
func counterResponders(tx domain.Tx, c domain.Case) ([]domain.UserID, error) {
	duty, err := DutyOf(tx)
	if err != nil {
		return nil, err
	}
	return supervisorsAnd(tx, c, func(row account) bool {
		return slices.Contains(duty.Users, row.ID) || slices.Contains(row.Roles, domain.Head)
	})
}

// TellLead gives a notice to whoever leads c; if nobody does, to those who watch over it. Of a
// secret case these are the kepala balai and whoever has the grant. A notice that the person waits
// at the counter goes to those who can come: whoever is on duty, too, and not the data protection
// officers. Whoever did it is not told.
func (a *Accounts) TellLead(tx domain.Tx, c domain.Case, n Notice, by domain.UserID) error {
	to, err := activeAccounts(tx, func(row account) bool { return row.ID == c.Lead })
	switch {
	case err != nil || len(to) > 0:
	case n.Kind == NoticeHere:
		to, err = counterResponders(tx, c)
	default:
		to, err = watchers(tx, c)
	}
	if c.NeedsGrant() && err == nil {
		to, err = a.clearedFor(tx, c, to)
	}
	if err != nil {
		return err
	}
	return a.Tell(tx, n, slices.DeleteFunc(to, func(id domain.UserID) bool { return id == by })...)
}

// clearedFor returns those of the accounts who may know that c is there.
func (a *Accounts) clearedFor(tx domain.Tx, c domain.Case, among []domain.UserID) (to []domain.UserID, err error) {
	for _, id := range among {
		row, err := getAccount(tx, id)
		if err != nil {
			return nil, err
		}
		by, err := a.actorAt(tx, row, "node")
		if err != nil {
			return nil, err
		}
		if slices.Contains(by.Roles, domain.Head) || confidentiality(by, domain.ReadCase, &c) == nil {
			to = append(to, id)
		}
	}
	return to, nil
}

// Notices returns what by must know of and has not put aside, newest first.
func (a *Accounts) Notices(_ context.Context, by domain.Actor) (list []Notice, err error) {
	if by.User == "" {
		return nil, domain.Unknown.Because("sign in first")
	}
	err = a.guard.ViewImpersonal(func(tx domain.Tx) error {
		return eachRow(tx, NoticesTable, string(by.User), func(_ string, n Notice) { list = append(list, n) })
	})
	slices.Reverse(list)
	return list[:min(len(list), maxNotices)], err
}

// DropNotice puts a notice of one's own aside; a second call changes nothing.
func (a *Accounts) DropNotice(ctx context.Context, by domain.Actor, id string) error {
	if by.User == "" {
		return domain.Unknown.Because("sign in first")
	}
	return a.guard.UpdateOwn(ctx, by, func(tx domain.Tx) error {
		return Notice{To: by.User, ID: id}.Drop(tx)
	})
}

// Drop deletes the notice.
func (n Notice) Drop(tx domain.Tx) error {
	return tx.Delete(table.Notices, domain.NodeOwner, noticeRow(n))
}
