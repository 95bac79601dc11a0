package access

import (
	"cmp"
	"context"
	"regexp"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// An AlertAddress is where somebody wants to hear that something urgent waits. Only its owner sees it.
type AlertAddress struct {
	Mail  string `json:"mail,omitempty" maxLength:"254" doc:"Empty: no mail"`
	Phone string `json:"phone,omitempty" maxLength:"30" doc:"08… or +62…; empty: no call"`
}

// AlertWays says which ways the operator has set up.
type AlertWays struct {
	Mail  bool `json:"mail"`
	Phone bool `json:"phone"`
}

// Alerts are the address of one account, and the ways in which this node can reach it.
type Alerts struct {
	Address AlertAddress `json:"address"`
	Ways    AlertWays    `json:"ways" doc:"What the operator has set up"`
	Failing AlertWays    `json:"failing,omitzero" doc:"The ways in which the last message to you did not leave"`
	Arrived AlertWays    `json:"arrived,omitzero" doc:"The ways in which you have said that a message reached this address"`

	LastMail time.Time `json:"lastMail,omitzero" doc:"When the mail server last took a message to you"`
	LastCall time.Time `json:"lastCall,omitzero" doc:"When the gateway last took a message to you"`
}

// An AlertRecipient is an account in use that has an AlertAddress.
type AlertRecipient struct {
	Actor    domain.Actor
	Address  AlertAddress
	Language domain.Language

	RetestSince time.Time // if set, the yearly test message has been due since then
}

var (
	mailForm  = regexp.MustCompile(`^[\w+'-]+(\.[\w+'-]+)*@[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)+$`)
	phoneForm = regexp.MustCompile(`^(?:\+?620?|0)([2-9]\d{7,11})$`) // Indonesia only: the balai pays for each call
	phoneGaps = strings.NewReplacer(" ", "", "-", "", ".", "", "(", "", ")", "")
)

// IsMailAddress reports whether text is one bare address that is safe in the header of a mail.
func IsMailAddress(text string) bool { return len(text) <= 254 && mailForm.MatchString(text) }

// normalized returns a with its number as +62…. The error is Invalid.
func (a AlertAddress) normalized() (AlertAddress, error) {
	var faults []domain.FieldError
	if a.Mail != "" && !IsMailAddress(a.Mail) {
		faults = append(faults, domain.FieldError{Field: "mail", Words: "must be one mail address, such as nama@example.org"})
	}
	if number := phoneForm.FindStringSubmatch(phoneGaps.Replace(a.Phone)); number != nil {
		a.Phone = "+62" + number[1]
	} else if a.Phone != "" {
		faults = append(faults, domain.FieldError{Field: "phone", Words: "must be an Indonesian number that begins with 0 or +62"})
	}
	return a, domain.JoinFieldErrors(faults...)
}

// Alerts returns how by is told that something urgent waits.
func (a *Accounts) Alerts(_ context.Context, by domain.Actor) (Alerts, error) {
	if by.User == "" {
		return Alerts{}, domain.Unknown.Because("sign in first")
	}
	row, err := a.account(by.User)
	return Alerts{
		Address: row.Alerts, Ways: a.alertWays, Arrived: row.arrivedLately(a.clock()), Failing: a.failingFor(by.User),
		LastMail: a.lastDelivery(AlertWays{Mail: true}, by.User), LastCall: a.lastDelivery(AlertWays{Phone: true}, by.User),
	}, err
}

// SetAlerts replaces the address of by's own account. The error is Invalid, or Forbidden without
// step-up: whoever finds an open browser must not redirect the alerts.
func (a *Accounts) SetAlerts(ctx context.Context, by domain.Actor, to AlertAddress) (Alerts, error) {
	to, err := to.normalized()
	if err != nil && by.User != "" {
		return Alerts{}, err
	}
	err = a.write(ctx, by, steppedUp, "set alerts", func(r *domain.GuardedTx) error {
		row, err := getAccount(r, by.User)
		if err != nil {
			return err
		}
		row.Arrived.Mail = row.Arrived.Mail && to.Mail == row.Alerts.Mail
		row.Arrived.Phone = row.Arrived.Phone && to.Phone == row.Alerts.Phone
		row.Alerts = to
		return putAccount(r, row)
	})
	if err == nil {
		a.ringAlertAddressBells()
	}
	return stored.ZeroOnError(Alerts{Address: to, Ways: a.alertWays}, err)
}

// ConfirmAlerts takes the word of by that a message has arrived in these ways. A server also takes one for an
// address with a wrong digit, so only the person can know. The error is Conflict if none has left yet.
func (a *Accounts) ConfirmAlerts(ctx context.Context, by domain.Actor, ways AlertWays) (Alerts, error) {
	err := a.write(ctx, by, steppedUp, "confirm alerts", func(r *domain.GuardedTx) error {
		row, err := getAccount(r, by.User)
		if err != nil {
			return err
		}
		if sent := a.sentLately(row); ways.Mail && !sent.Mail || ways.Phone && !sent.Phone {
			return domain.Conflict.Because("no message has left for you in that way yet: wait a minute")
		}
		a.noteArrival(&row, ways)
		return putAccount(r, row)
	})
	if err != nil {
		return Alerts{}, err
	}
	return a.Alerts(ctx, by)
}

// AlertRecipients returns whom the node may alert. It is for the node itself; no API offers it.
func (a *Accounts) AlertRecipients() (list []AlertRecipient, err error) {
	err = a.guard.ViewImpersonal(func(tx domain.Tx) error {
		var rows []account
		err := eachAccount(tx, func(row account) bool {
			if !row.Disabled && row.Alerts != (AlertAddress{}) {
				rows = append(rows, row)
			}
			return true
		})
		for _, row := range rows {
			by, err := a.actorAt(tx, row, "")
			if err != nil {
				return err
			}
			language := cmp.Or(domain.ReadDisplay(row.Look).Lang, domain.Indonesian)
			list = append(list, AlertRecipient{Actor: by, Address: row.Alerts, Language: language, RetestSince: row.retestSince(a.clock())})
		}
		return err
	})
	return list, err
}
