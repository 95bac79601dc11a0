package access

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// Why somebody would not hear that something urgent waits.
const (
	NoWay        = "no way"     // the operator has set up neither mail nor calls
	NoAddress    = "no address" // for a way that is set up
	MailFails    = "mail fails"
	CallFails    = "call fails"
	NeverArrived = "never arrived" // messages leave, and the person has confirmed none
)

// An Unreached is somebody on duty whom an alert may not reach. It gives no address.
type Unreached struct {
	User domain.UserID `json:"user"`
	Why  string        `json:"why" doc:"no way (none is set up), no address, mail fails, call fails, or never arrived (as far as the person has said)"`
}

// NoteFailingAlerts keeps in memory whose last message in one way did not leave.
func (a *Accounts) NoteFailingAlerts(way AlertWays, users []domain.UserID) {
	a.failing.Store(way, users)
}

// NoteDeliveries keeps in memory when the last message to each person left in one way.
func (a *Accounts) NoteDeliveries(way AlertWays, last map[domain.UserID]time.Time) {
	a.delivered.Store(way, last)
}

func (a *Accounts) lastDelivery(way AlertWays, id domain.UserID) time.Time {
	kept, _ := a.delivered.Load(way)
	last, _ := kept.(map[domain.UserID]time.Time)
	return last[id]
}

// sentTo returns the ways in which a message has left for an account.
func (a *Accounts) sentTo(row account) AlertWays {
	return AlertWays{
		Mail:  row.Alerts.Mail != "" && !a.lastDelivery(AlertWays{Mail: true}, row.ID).IsZero(),
		Phone: row.Alerts.Phone != "" && !a.lastDelivery(AlertWays{Phone: true}, row.ID).IsZero(),
	}
}

func (a *Accounts) failingFor(id domain.UserID) AlertWays {
	fails := func(way AlertWays) bool {
		kept, _ := a.failing.Load(way)
		users, _ := kept.([]domain.UserID)
		return slices.Contains(users, id)
	}
	return AlertWays{Mail: fails(AlertWays{Mail: true}), Phone: fails(AlertWays{Phone: true})}
}

func (a *Accounts) unreached(tx domain.Tx, users []domain.UserID) (list []Unreached, err error) {
	for _, id := range users {
		row, err := getAccount(tx, id)
		if err != nil {
			return nil, err
		}
		add := func(is bool, why string) {
			if is {
				list = append(list, Unreached{id, why})
			}
		}
		ways, failing := a.alertWays, a.failingFor(id)
		add(ways == AlertWays{}, NoWay)
		add(ways != AlertWays{} && !(ways.Mail && row.Alerts.Mail != "" || ways.Phone && row.Alerts.Phone != ""), NoAddress)
		add(failing.Mail, MailFails)
		add(failing.Phone, CallFails)
		sent := a.sentTo(row)
		add(sent != AlertWays{} && failing == AlertWays{} && !(sent.Mail && row.Arrived.Mail || sent.Phone && row.Arrived.Phone), NeverArrived)
	}
	return list, nil
}
