package access

import (
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/loop"
)

// Watching says of which balai somebody is told when they fall gravely ill, and when they are well again.
type Watching struct {
	All   bool               `json:"all" doc:"Every balai, also one that joins later"`
	Balai []domain.BalaiCode `json:"balai,omitempty" maxItems:"500" doc:"If not all: these. With none, no such message comes"`
}

// Has reports whether a balai is watched.
func (w Watching) Has(code domain.BalaiCode) bool { return w.All || slices.Contains(w.Balai, code) }

// watching is the choice of an account. Until there is one, a watcher watches all and an IT admin the usual balai.
func (a account) watching(usual []domain.BalaiCode) Watching {
	switch {
	case !a.mayWatch():
		return Watching{}
	case a.Watches != nil:
		return *a.Watches
	case slices.Contains(a.Roles, staffing.Watcher):
		return Watching{All: true}
	}
	return Watching{Balai: usual}
}

// Watching returns whom user watches; usual are the default of an IT admin. It is for the node itself, which asks for the right.
func (a *Accounts) Watching(user domain.UserID, usual ...domain.BalaiCode) (Watching, error) {
	row, err := a.account(user)
	return row.watching(usual), err
}

// SetWatching replaces whom by watches. It needs step-up: whoever finds an open browser must not silence the messages.
func (a *Accounts) SetWatching(ctx context.Context, by domain.Actor, w Watching) error {
	return a.write(ctx, by, steppedUp, "choose whom to watch", func(r *domain.GuardedTx) error {
		row, err := getAccount(r, by.User)
		if err != nil {
			return err
		}
		row.Watches = &w
		return putAccount(r, row)
	})
}

func (a account) mayWatch() bool {
	return slices.ContainsFunc(a.Roles, func(r domain.Role) bool { return allow(r, Watch).may })
}

// A WatchRecipient is somebody who may watch balai, and has an address in a way that is set up. It names nobody.
type WatchRecipient struct {
	Watching  Watching
	Sent      bool // in some way the last message has left
	Failing   bool // in some way it has not
	Confirmed bool // the person has said that a message arrived, in a way that does not fail now

	ConfirmedAt time.Time
	Mail        string // of an IT admin, if a message has arrived there
	Language    domain.Language
}

// WatchRecipients says whether alerts about balai reach anybody. It is for the node itself; usual is as in Watching.
func (a *Accounts) WatchRecipients(usual []domain.BalaiCode) (list []WatchRecipient, err error) {
	err = a.guard.ViewImpersonal(func(tx domain.Tx) error {
		return eachAccount(tx, func(row account) bool {
			ways := AlertWays{Mail: a.alertWays.Mail && row.Alerts.Mail != "", Phone: a.alertWays.Phone && row.Alerts.Phone != ""}
			if row.Disabled || !row.mayWatch() || ways == (AlertWays{}) {
				return true
			}
			failing := a.failingFor(row.ID)
			working := AlertWays{Mail: ways.Mail && !failing.Mail, Phone: ways.Phone && !failing.Phone}
			mail := ""
			if ways.Mail && row.Arrived.Mail && slices.Contains(row.Roles, domain.AdminIT) {
				mail = row.Alerts.Mail
			}
			list = append(list, WatchRecipient{
				Watching:  row.watching(usual),
				Sent:      working.overlaps(a.sentTo(row)),
				Failing:   ways.overlaps(failing),
				Confirmed: working.overlaps(row.Arrived),

				ConfirmedAt: row.confirmedAt(),
				Mail:        mail,
				Language:    domain.ReadDisplay(row.Look).Lang,
			})
			return true
		})
	})
	return list, err
}

func (w AlertWays) overlaps(other AlertWays) bool {
	return w.Mail && other.Mail || w.Phone && other.Phone
}

// AlertAddressBell returns a new channel that rings when somebody has changed their AlertAddress, so that the test
// message leaves while they wait for it.
func (a *Accounts) AlertAddressBell() <-chan struct{} {
	bell := make(chan struct{}, 1)
	a.bells.Store(bell, nil)
	return bell
}

func (a *Accounts) ringAlertAddressBells() {
	for key := range a.bells.Range {
		bell, _ := key.(chan struct{})
		loop.Wake(bell)
	}
}
