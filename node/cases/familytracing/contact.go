package familytracing

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/input/spelling"
)

// The states of a contact.
const (
	Deciding = "deciding" // this balai has not agreed, and has said nothing
	Waiting  = "waiting"  // only this balai has agreed
	Joined   = "joined"
	Ended    = "ended"
	Reunited = "reunited"
)

// ReunionFigure is the figure of the month in which a reunion counts.
const ReunionFigure = "reunions"

// A Colleague is whom to call at one end of a contact.
type Colleague struct {
	Name  string `json:"name,omitempty"`
	Phone string `json:"phone,omitempty"`
}

func (c Colleague) check() (f domain.Checker) {
	f.Text("name", c.Name, domain.MaxValue)
	if !spelling.IsPhone(c.Phone) {
		f.Addf("phone", "is not a phone number")
	}
	return f
}

// checkTypedPhone takes an empty one, for which that of the balai stands.
func checkTypedPhone(phone string) domain.Checker {
	if phone = strings.TrimSpace(phone); phone == "" {
		return nil
	}
	return Colleague{Phone: phone}.check()
}

func (s *Service) colleague(by domain.Actor, phone string) Colleague {
	if phone = strings.TrimSpace(phone); phone == "" {
		phone = s.cfg.PhoneOf(s.cfg.Balai)
	}
	return Colleague{domain.Visible(by.Name), spelling.TidyPhone(phone)}
}

// Details are what two colleagues compare. They leave only once both have agreed.
type Details struct {
	Marks string `json:"marks,omitempty" doc:"What tells the person from others: a scar, a language. No name, nothing about health"`
	Place string `json:"place,omitempty" doc:"Where and when they were found or last seen"`
}

func (d Details) check() (f domain.Checker) {
	f.Text("marks", d.Marks, domain.MaxValue)
	f.Text("place", d.Place, domain.MaxValue)
	return f
}

// A Contact is between a colleague here and one of another balai, who may know the same person.
type Contact struct {
	ID    string           `json:"id"`
	Balai domain.BalaiCode `json:"balai"`
	State string           `json:"state" doc:"deciding, waiting, joined, ended or reunited"`
	Since time.Time        `json:"since"`
	Until domain.Day       `json:"until" doc:"After this day it ends by itself"`
	Here  bool             `json:"here,omitempty" doc:"The person is at this balai, which therefore writes down a reunion"`

	Matched []string     `json:"matched,omitempty" doc:"If that balai has asked, the keys that fit: nik, kk, year, mother"`
	Basis   domain.Basis `json:"basis,omitempty" doc:"And why it has"`
	Slip    *Slip        `json:"slip,omitempty" doc:"Its notice, if it began with two notices"`

	Them   Colleague     `json:"them,omitzero"`
	Theirs *Details      `json:"theirs,omitempty" doc:"Once both have agreed, and until it ends"`
	By     domain.UserID `json:"by,omitempty" doc:"Who agreed here"`
	Ours   Details       `json:"ours,omitzero"`

	Reunion domain.Day `json:"reunion,omitempty"`
}

// How much of a contact this balai has sent.
const (
	saidNothing = iota
	saidWho
	saidDetails
)

type contactRow struct {
	Contact
	Us         Colleague `json:"us,omitzero"`
	Agreed     bool      `json:"agreed,omitempty"`
	TheyAgreed bool      `json:"theyAgreed,omitempty"`
	Said       int       `json:"said,omitempty"`
}

var tracingContactsTable = stored.Table[contactRow]{Name: table.TracingContacts}

// due is how much may be sent by now.
func (c contactRow) due() int {
	switch {
	case !c.Agreed:
		return saidNothing
	case !c.TheyAgreed:
		return saidWho
	}
	return saidDetails
}

func (c contactRow) save(tx domain.Tx, m TrackingRecord) error {
	if err := tracingContactsTable.Put(tx, m.Case, m.ID, c); err != nil {
		return err
	}
	return m.put(tx)
}

// contactID is the same at both ends, so two who begin at once have one contact.
func (s *Service) contactID(with domain.BalaiCode, ourEnd, theirEnd string) string {
	ends := []string{string(s.cfg.Balai) + " " + ourEnd, string(with) + " " + theirEnd}
	slices.Sort(ends)
	sum := sha256.Sum256([]byte(strings.Join(ends, " ")))
	return hex.EncodeToString(sum[:16])
}

func (s *Service) newContact(
	tx domain.Tx, of domain.CaseID, with domain.BalaiCode, ourEnd, theirEnd string,
) (TrackingRecord, contactRow, error) {
	m, err := s.newMatter(tx, aContact, s.contactID(with, ourEnd, theirEnd), of, DecideDays)
	m.Balai, m.OurEnd, m.TheirEnd = with, ourEnd, theirEnd
	return m, contactRow{Contact: Contact{ID: m.ID, Balai: with, State: Deciding, Since: m.Since, Until: m.Until}}, err
}

// contactBetween returns the contact of two ends, which may be new.
func (s *Service) contactBetween(
	tx domain.Tx, of domain.CaseID, with domain.BalaiCode, ourEnd, theirEnd string,
) (TrackingRecord, contactRow, error) {
	if m, err := trackingRecordOf(tx, s.contactID(with, ourEnd, theirEnd)); err != nil || m.ID != "" {
		return openContact(tx, of, m.ID)
	}
	return s.newContact(tx, of, with, ourEnd, theirEnd)
}

var errEnded = domain.Conflict.Because("this contact has ended")

func openContact(tx domain.Tx, of domain.CaseID, id string) (m TrackingRecord, c contactRow, err error) {
	m, err1 := trackingRecordOf(tx, id)
	found, err2 := tracingContactsTable.Get(tx, of, id, &c)
	switch {
	case err1 != nil || err2 != nil:
		return m, c, cmp.Or(err1, err2)
	case m.Case == of && m.Ended, found && m.ID == "":
		return m, c, errEnded
	case !found:
		return m, c, errNoTrackingRecord
	}
	return m, c, nil
}

// An Agreement is a yes to a contact.
type Agreement struct {
	Details
	Phone string `json:"phone,omitempty" doc:"At which you can be called; without one, that of the balai"`
}

// Agree tells the other balai who is to be called here. The details follow once somebody there has agreed too.
//
// The error is NotFound, Invalid, and Conflict if the contact has ended or nothing may leave the case.
func (s *Service) Agree(ctx context.Context, by domain.Actor, id domain.CaseID, contact string, a Agreement) (Contact, error) {
	var agreed Contact
	us := s.colleague(by, a.Phone)
	err := s.cfg.WriteCase(ctx, by, Right, "agree to a contact", id, func(r *domain.GuardedTx, c domain.Case) error {
		if err := domain.JoinFieldErrors(append(checkTypedPhone(a.Phone), a.check()...)...); err != nil {
			return err
		}
		m, row, err := openContact(r, id, contact)
		if err == nil && !row.Agreed {
			if err = cmp.Or(refusal(obstacleOf(r, c)), domain.JoinFieldErrors(us.check()...)); err == nil {
				err = s.agree(r, m, &row, by.User, us, a.Details)
			}
		}
		agreed = row.Contact
		return err
	})
	return stored.ZeroOnError(agreed, err)
}

// agree sends nothing: Tidy does, if it may.
func (s *Service) agree(tx domain.Tx, m TrackingRecord, c *contactRow, by domain.UserID, us Colleague, ours Details) error {
	c.Agreed, c.By, c.Us, c.Ours = true, by, us, ours
	c.State, m.Wants, m.Until = Waiting, "", s.cfg.Today().Plus(DecideDays)
	if c.Until = m.Until; c.TheyAgreed {
		s.join(&m, c)
	}
	return c.save(tx, m)
}

func (s *Service) join(m *TrackingRecord, c *contactRow) {
	m.Joined, m.Until = true, s.cfg.Today().Plus(ContactDays)
	c.State, c.Until = Joined, m.Until
	s.want(m, WantsCall)
}

// endContact forgets what the other balai has said of the person. One in which nobody here agreed leaves no row.
func (s *Service) endContact(tx domain.Tx, m TrackingRecord) error {
	var c contactRow
	if found, err := tracingContactsTable.Get(tx, m.Case, m.ID, &c); err != nil || !found {
		return err
	}
	if !c.Agreed {
		return tx.Delete(table.TracingContacts, string(m.Case), m.ID)
	}
	if c.State, c.Until, c.Theirs, c.Slip, c.Matched, c.Basis = Ended, s.cfg.Today(), nil, nil, nil, ""; m.Reunited {
		c.State = Reunited
	} else {
		c.Them = Colleague{}
	}
	return tracingContactsTable.Put(tx, m.Case, m.ID, c)
}

// A Reunion says that a person and their family have found each other.
type Reunion struct {
	Day domain.Day `json:"day,omitempty" doc:"Without one, today"`
}

// Reunite writes down what a contact has led to. It counts in the month, once for a case, and ends the search at both balai.
//
// The error is NotFound, Invalid, and Conflict unless both have agreed and the person is at this balai.
func (s *Service) Reunite(ctx context.Context, by domain.Actor, id domain.CaseID, contact string, in Reunion) error {
	day := cmp.Or(in.Day, s.cfg.Today())
	return s.cfg.WriteCase(ctx, by, Right, "reunion", id, func(r *domain.GuardedTx, _ domain.Case) error {
		var f domain.Checker
		f.Day("day", day)
		m, c, err := openContact(r, id, contact)
		if err = cmp.Or(domain.JoinFieldErrors(f...), err); err != nil {
			return err
		}
		if c.State != Joined || !c.Here {
			return domain.Conflict.Because("the balai where the person is writes down a reunion, once both have agreed to the contact")
		}
		if day > s.cfg.Today() || day < domain.DayOf(c.Since.In(s.cfg.Zone)) {
			f.Addf("day", "must lie between the beginning of the contact and today")
		}
		all, err := tracingContactsTable.Rows(r, id)
		if err = cmp.Or(err, domain.JoinFieldErrors(f...)); err != nil {
			return err
		}
		if !slices.ContainsFunc(all, func(c contactRow) bool { return c.Reunion != "" }) {
			err = care.CountInMonth(r, day, 1, ReunionFigure)
			if err != nil {
				return err
			}
		}
		c.Reunion, m.Reunited = day, true
		if err := c.save(r, m); err != nil {
			return err
		}
		return s.endOfCase(r, id, func(other TrackingRecord) bool {
			return other.ID == m.ID || !other.Joined && (other.Slip == nil || other.Slip.Kind == Found)
		})
	})
}
