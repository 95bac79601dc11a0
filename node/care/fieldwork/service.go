// Package fieldwork lets workers take people along on a phone, and files what they entered there without a connection.
//
// A pack is what a phone gets (pack.go), and the node remembers who was in it (phones.go). At each contact the phone
// takes the cards that have changed (changes.go).
//
// The phone only adds entries, each sealed to the node (entry.go).
// An entry is one write of an ordinary use case, and its receipt is saved in the same
// transaction, so sending it again changes nothing (receive.go, file.go). An entry that cannot be filed waits for a
// person's decision (waiting.go, decide.go), under the protection of its person (protection.go).
package fieldwork

import (
	"context"
	"regexp"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/cases/phoneseal"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// Subjects in the audit trail. They are stored.
const (
	ofRule      = "field rule"
	ofPack      = "taken on a phone"
	ofPhones    = "field phones"
	ofLoss      = "phone lost"
	ofEntry     = "field entry"
	ofDiscarded = "field entry discarded"
)

// Config is what a Service needs.
type Config struct {
	feature.Base
	Cases *caseload.Cases

	// ForwardEntry sends what was added to a handed-over case to the balai that has it now.
	ForwardEntry func(domain.Tx, domain.Case) error
}

// Service has the use cases.
type Service struct{ cfg Config }

// New returns a Service.
func New(cfg Config) *Service { return &Service{cfg} }

// FieldRule is the head's decision. It is independent of the rule for offline notes.
type FieldRule struct {
	Allowed bool   `json:"allowed"`
	Contact string `json:"contact,omitempty" doc:"Whom a worker phones if somebody is in danger; required while it is allowed"`
	Phone   string `json:"phone,omitempty"`
}

// ruleRow keeps its key after a ban, because phones may still hold entries.
type ruleRow struct {
	FieldRule
	Private []byte `json:"private"`
}

var ruleSetting = stored.Setting[ruleRow]{ID: "field work"}

var phoneNumber = regexp.MustCompile(`^\+?[0-9(][0-9 ().-]{4,24}$`)

func readRule(tx domain.Tx) (ruleRow, error) {
	return ruleSetting.Value(tx)
}

// Rule returns the rule to anybody who works at the balai.
func (s *Service) Rule(ctx context.Context, by domain.Actor) (FieldRule, error) {
	var row ruleRow
	err := s.cfg.Authorize(ctx, by, domain.ReadStatus, ofRule, func(tx domain.Tx) (err error) {
		row, err = readRule(tx)
		return err
	})
	return stored.ZeroOnError(row.FieldRule, err)
}

// SetRule is for the head. After a ban, each phone deletes its people at its next contact.
func (s *Service) SetRule(ctx context.Context, by domain.Actor, rule FieldRule) (FieldRule, error) {
	rule.Contact, rule.Phone = strings.TrimSpace(rule.Contact), strings.TrimSpace(rule.Phone)
	err := s.cfg.Write(ctx, by, access.AllowOffline, ofRule, func(r *domain.GuardedTx) error {
		if err := rule.check(); err != nil {
			return err
		}
		row, err := readRule(r)
		if err == nil && row.Private == nil {
			row.Private, err = phoneseal.NewKey()
		}
		if err != nil {
			return err
		}
		row.FieldRule = rule
		return ruleSetting.Put(r, row)
	})
	return stored.ZeroOnError(rule, err)
}

func (rule FieldRule) check() error {
	var f domain.Checker
	if rule.Allowed || rule.Contact != "" {
		f.Need("contact", rule.Contact, domain.MaxValue)
	}
	if (rule.Allowed || rule.Phone != "") && !phoneNumber.MatchString(rule.Phone) {
		f.Addf("phone", "is not a phone number")
	}
	return domain.JoinFieldErrors(f...)
}

// mayEver refuses a user, or a token, that could not add even to a case of their own.
func mayEver(r *domain.GuardedTx, by domain.Actor) error {
	return r.May(domain.AddToCase, &domain.Case{Lead: by.User, State: domain.Open})
}

func accountOf(tx domain.Tx, id domain.UserID) (domain.User, error) {
	return domain.UsersTable.Row(tx, domain.NodeOwner, id)
}

var errNoRecord = domain.NotFound.Because("there is no such record")
