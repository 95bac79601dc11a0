package staffapi_test

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"serasi/node/api/staffapi"
	"serasi/node/cases/caseload"
	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
)

// fakeHandoffs keeps what it is told. The real feature needs a ledger.
type fakeHandoffs struct {
	disk  *disk
	cases *caseload.Cases

	mu       sync.Mutex // guards all below
	handoffs []referral.Handoff
	said     map[string]referral.StepInput // by act
	acts     int
	quorum   bool
	prepared map[string]referral.Draft // by id
}

func (d *fakeHandoffs) taken() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.acts
}

func (d *fakeHandoffs) may(by domain.Actor, act domain.Action) error {
	return d.disk.View(func(tx domain.Tx) error { return access.Authorizer{}.Check(tx, by, act, nil) })
}

func mayOnCase(tx domain.Tx, by domain.Actor, act domain.Action, id domain.CaseID) error {
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	return access.Authorizer{}.Check(tx, by, act, &c)
}

func texts(fields map[string]string) error {
	var f []domain.FieldError
	for name, text := range fields {
		if strings.ContainsFunc(text, func(r rune) bool { return unicode.IsControl(r) && r != '\n' }) {
			f = append(f, domain.FieldError{Field: name, Words: "has a control character"})
		}
		if len(text) > 8000 {
			f = append(f, domain.FieldError{Field: name, Words: "is too long"})
		}
	}
	return domain.JoinFieldErrors(f...)
}

func (d *fakeHandoffs) Offer(ctx context.Context, by domain.Actor, o referral.NewOffer) (out []referral.Handoff, err error) {
	if err := texts(map[string]string{"reason": o.Reason, "wanted": o.Wanted, "contact": o.Contact}); err != nil {
		return nil, err
	}
	if !domain.IsBalai(o.To) {
		return nil, domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "must be the code of another balai"})
	}
	for _, id := range o.Cases {
		h := referral.Handoff{ID: domain.HandoffID(d.disk.newID()), Kind: o.Kind, Box: referral.Out, From: "SRK", To: o.To, Case: id, Stage: "queued"}
		if len(o.Cases) > 1 {
			h.Group = strings.Repeat("9", 32)
		}
		err := d.disk.Update(ctx, func(tx domain.Tx) error {
			if err := mayOnCase(tx, by, domain.Offer, id); err != nil || o.Kind != referral.Transfer {
				return err
			}
			b, err := d.cases.Export(tx, domaintest.Release(tx, id))
			if err != nil {
				return err
			}
			_, err = d.cases.Freeze(tx, by.User, id, b.Mark(), h.ID, o.To)
			return err
		})
		if err != nil {
			return nil, err
		}
		out = append(out, h)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.acts++
	d.handoffs = append(d.handoffs, out...)
	return out, nil
}

func (d *fakeHandoffs) find(id domain.HandoffID) (referral.Handoff, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, h := range d.handoffs {
		if h.ID == id {
			return h, nil
		}
	}
	return referral.Handoff{}, domain.NotFound.Because("there is no such handoff")
}

func (d *fakeHandoffs) Act(
	_ context.Context, by domain.Actor, id domain.HandoffID, act string, in referral.StepInput,
) (h referral.Handoff, err error) {
	if h, err = d.find(id); err != nil {
		return h, err
	}
	switch act {
	case "withdraw", "accept", "wait", "receive":
	case "depart":
		return h, domain.Conflict.Because("depart is not possible now: the handoff is queued")
	default:
		return h, domain.Invalid.Because("there is no such step of a handoff")
	}
	if err := errors.Join(d.may(by, domain.Offer), texts(map[string]string{"text": in.Text, "reason": in.Reason})); err != nil {
		return h, err
	}
	if act == "wait" && in.Expected.IsZero() {
		return h, domain.JoinFieldErrors(domain.FieldError{Field: "expected", Words: "is missing: when may a place come free"})
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.acts++
	d.said[act] = in
	return h, nil
}

func (d *fakeHandoffs) Read(_ context.Context, _ domain.Actor, id domain.HandoffID) (referral.Handoff, error) {
	return d.find(id)
}

func (d *fakeHandoffs) Get(_ context.Context, by domain.Actor, id domain.HandoffID) (referral.Handoff, error) {
	h, err := d.find(id)
	if err != nil {
		return h, err
	}
	h.Actions = []string{"withdraw"}
	return h, d.may(by, domain.ReadStatus)
}

func (d *fakeHandoffs) List(_ context.Context, by domain.Actor, q referral.HandoffQuery) (p domain.Page[referral.Handoff], err error) {
	if q.Cursor != "" {
		return p, domain.JoinFieldErrors(domain.FieldError{Field: "cursor", Words: "is not one of ours"})
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, h := range d.handoffs {
		if (q.Box == "" || h.Box == q.Box) && (q.State == "" || q.State == "open" || h.Stage == q.State) {
			p.Items = append(p.Items, h)
		}
	}
	return p, d.may(by, domain.ReadStatus)
}

func (d *fakeHandoffs) Outbox(_ context.Context, by domain.Actor, state, cursor string, _ int) (p domain.Page[referral.Queued], err error) {
	if cursor != "" {
		return p, domain.JoinFieldErrors(domain.FieldError{Field: "cursor", Words: "is not one of ours"})
	}
	p.Items = []referral.Queued{{ID: "0000000000000001", Act: "offer", State: "pending"}}
	return p, d.may(by, domain.ReadStatus)
}

func (d *fakeHandoffs) TryNow(context.Context, domain.Actor) error { return nil }

func (d *fakeHandoffs) Decide(_ context.Context, by domain.Actor, outID string, _ bool) error {
	if outID != "0000000000000001" {
		return domain.NotFound.Because("no such command waits for a decision")
	}
	d.mu.Lock()
	d.acts++
	d.mu.Unlock()
	return d.may(by, domain.Offer)
}

func (d *fakeHandoffs) Custody(_ context.Context, by domain.Actor, id domain.CaseID, strong bool) (c referral.Custody, err error) {
	if err := d.disk.View(func(tx domain.Tx) error { return mayOnCase(tx, by, domain.ReadCase, id) }); err != nil {
		return c, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if strong && !d.quorum {
		return c, domain.Unavailable.Because("no majority of the voters can be reached; ask for the local state instead")
	}
	return referral.Custody{Case: id, Owner: "SRK", AsOf: 7, Strong: strong}, nil
}

// accountsPort is the real access feature as an staffapi.Access.
type accountsPort struct {
	*access.Accounts
	store *domaintest.Store
	trail access.AuditTrail
}

func (d accountsPort) Allow(ctx context.Context, by domain.Actor, act domain.Action) error {
	err := d.store.View(func(tx domain.Tx) error { return access.Authorizer{}.Check(tx, by, act, nil) })
	return domain.Guard{Store: d.store, Trail: d.trail}.Deny(ctx, by.Did(act, ""), err)
}

func (d accountsPort) NeedsStepUp(err error) bool { return access.NeedsStepUp(err) }

func (d accountsPort) ClaimFirst(ctx context.Context, code, login, password string) (staffapi.User, error) {
	return d.Accounts.ClaimFirst(ctx, code, login, password)
}

func (d accountsPort) Users(_ context.Context, by domain.Actor) ([]staffapi.User, error) {
	return d.Accounts.List(by)
}

func (d accountsPort) CreateUser(ctx context.Context, by domain.Actor, in staffapi.NewUser) (staffapi.User, error) {
	return d.Accounts.Create(ctx, by, in)
}

func (d accountsPort) ChangeUser(ctx context.Context, by domain.Actor, id domain.UserID, version uint64, p staffapi.UserPatch) (staffapi.User, error) {
	return d.Accounts.Change(ctx, by, id, version, p)
}

func (d accountsPort) Issue(ctx context.Context, who access.SignIn, in staffapi.NewToken) (string, staffapi.Token, error) {
	by, err := d.SignIn(ctx, access.Credentials{Login: who.Login, Password: who.Password, Code: who.Code, Source: who.Source, Via: "api"})
	if err != nil {
		return "", staffapi.Token{}, err
	}
	return d.CreateToken(ctx, by, in)
}

func (d accountsPort) Tokens(by domain.Actor, of domain.UserID) ([]staffapi.Token, error) {
	return d.Accounts.Tokens(by, of)
}

// fakeNode is the ledger, the federation, the machine and the trail.
type fakeNode struct {
	mu     sync.Mutex // guards all below
	ready  bool
	cut    bool // a backup breaks off
	signed int
	lines  staffapi.LineFilter
}

func (s *fakeNode) count() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.signed
}

func (s *fakeNode) Events(_ context.Context, from uint64, limit int) (out []membership.Event, err error) {
	for n := from; n <= 5 && len(out) < limit; n++ {
		out = append(out, membership.Event{Index: n, Time: start, Act: "offer", Actor: "SRK", Kind: "handoff", Hash: strings.Repeat("a", 64)})
	}
	return out, nil
}

func (s *fakeNode) Head(context.Context) (membership.Head, error) {
	return membership.Head{Index: 5, Hash: strings.Repeat("a", 64), Time: start}, nil
}

func (s *fakeNode) List(context.Context) ([]membership.Member, error) {
	return []membership.Member{{Code: "SRK", Standing: "active"}}, nil
}

func (s *fakeNode) Invite(_ context.Context, _ domain.Actor, code domain.BalaiCode, hours int) (membership.Invitation, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.signed++
	return membership.Invitation{Code: code, Text: "serasi-invitation-1:secret", Expires: start.Add(time.Duration(hours) * time.Hour)}, nil
}

func (s *fakeNode) WithdrawInvitations(context.Context, domain.Actor, domain.BalaiCode) error {
	return nil
}

func (s *fakeNode) Motion(_ context.Context, m membership.Matter) (membership.Motion, error) {
	if m.Code != "BKS" && m.Terms == nil {
		return membership.Motion{}, domain.NotFound.Because("no such balai asks to join")
	}
	return membership.Motion{Act: m.Act, Code: m.Code, Terms: m.Terms, Bytes: []byte("sign me"), Need: 2}, nil
}

func (s *fakeNode) Sign(_ context.Context, _ domain.Actor, m membership.Matter, g membership.Signature) (membership.Decision, error) {
	if strings.HasPrefix(g.Signature, "ffff") {
		return membership.Decision{}, domain.JoinFieldErrors(domain.FieldError{Field: "signature", Words: "does not fit the motion"})
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.signed++
	return membership.Decision{Act: m.Act, Code: m.Code, Have: s.signed, Need: 2}, nil
}

func (s *fakeNode) NameOfficers(context.Context, domain.Actor, []string) error { return nil }

func (s *fakeNode) SetBackupKey(context.Context, domain.Actor, string) (bool, error) {
	return true, nil
}

func (s *fakeNode) Realm(context.Context) (membership.Realm, error) {
	return membership.Realm{Version: 1, K: 2}, nil
}

func (s *fakeNode) Estate(_ context.Context, code domain.BalaiCode) (membership.Estate, error) {
	return membership.Estate{Code: code}, nil
}

// fakeOwn is the membership of a balai that may do everything and does nothing.
type fakeOwn struct{ s *fakeNode }

func (o fakeOwn) Membership(_ context.Context, by domain.Actor) (membership.Membership, error) {
	if !slices.Contains(by.Roles, domain.AdminIT) {
		return membership.Membership{}, domain.Forbidden.Because("the IT admin does this")
	}
	return membership.Membership{Code: "SRK", Standing: "active"}, nil
}

func (o fakeOwn) did(ctx context.Context, by domain.Actor, wrong bool, field string) (membership.Membership, error) {
	m, err := o.Membership(ctx, by)
	switch {
	case err != nil:
		return m, err
	case wrong:
		return m, domain.JoinFieldErrors(domain.FieldError{Field: field, Words: "is wrong"})
	}
	o.s.mu.Lock()
	defer o.s.mu.Unlock()
	o.s.signed++
	return m, nil
}

func (o fakeOwn) Relocate(ctx context.Context, by domain.Actor, address string) (membership.Membership, error) {
	return o.did(ctx, by, !strings.Contains(address, ":"), "address")
}

func (o fakeOwn) Rotate(ctx context.Context, by domain.Actor, _ string) (membership.Membership, error) {
	return o.did(ctx, by, false, "")
}

func (o fakeOwn) Leave(ctx context.Context, by domain.Actor, code domain.BalaiCode) (membership.Membership, error) {
	return o.did(ctx, by, code != "SRK", "code")
}

func (o fakeOwn) LedgerTime(ctx context.Context, by domain.Actor) (membership.LedgerTime, error) {
	_, err := o.Membership(ctx, by)
	return membership.LedgerTime{}, err
}

func (o fakeOwn) ConfirmTime(ctx context.Context, by domain.Actor, now time.Time) (membership.LedgerTime, error) {
	_, err := o.did(ctx, by, now.Year() < 2000, "now")
	return membership.LedgerTime{Clock: now}, err
}

func (s *fakeNode) Status(context.Context) (staffapi.Status, error) {
	return staffapi.Status{Balai: "SRK", Ready: true, Lamp: "healthy", Cases: map[string]int{}}, nil
}

func (s *fakeNode) Health(context.Context) staffapi.Health {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.ready {
		return staffapi.Health{Ready: true, Lamp: "healthy"}
	}
	return staffapi.Health{Lamp: "not sure", Flags: []string{"the search index is still being built"}}
}

func (s *fakeNode) VerifyTrail(context.Context, domain.Actor) (uint64, string, error) {
	return 12, "0123", nil
}

func (s *fakeNode) Footprint(context.Context, domain.Actor) (health.Footprint, error) {
	return health.Footprint{Since: start, Served: 7}, nil
}

func (s *fakeNode) Backups(context.Context, domain.Actor) (health.Backups, error) {
	return health.Backups{Keyed: true, Kept: []health.BackupOnDisk{{Name: "SRK-20261122T020000Z.age", Bytes: 4096}}}, nil
}

func (s *fakeNode) BackUp(context.Context, domain.Actor) error { return nil }

func (s *fakeNode) Watch(context.Context, domain.Actor) (health.ClusterHealth, error) {
	return health.ClusterHealth{Balai: "SRK", Today: "2026-11-22", Balais: []health.MemberHealth{}}.Completed(nil, nil), nil
}

func (s *fakeNode) Watching(context.Context, domain.Actor) (access.Watching, error) {
	return access.Watching{All: true}, nil
}

func (s *fakeNode) SetWatching(_ context.Context, _ domain.Actor, w access.Watching) (access.Watching, error) {
	return w, nil
}

func (s *fakeNode) Tail(context.Context) []string { return []string{`{"msg":"started"}`} }

func (s *fakeNode) Checkup(context.Context) health.Checkup {
	return health.Checkup{
		Balai: "SRK", Lamp: health.Healthy, Title: "Everything works.", Findings: []health.Finding{}, Balais: []health.Contact{},
		Checked: []string{"disk.full"},
	}
}

func (s *fakeNode) Backup(_ context.Context, _ domain.Actor, recipient string, w io.Writer) error {
	if recipient == "nobody" {
		return domain.JoinFieldErrors(domain.FieldError{Field: "recipient", Words: "is not an age recipient"})
	}
	s.mu.Lock()
	cut := s.cut
	s.mu.Unlock()
	_, err := io.WriteString(w, "age-encryption.org/v1\n")
	if cut {
		err = errors.New("the disk is gone")
	}
	return err
}

func (s *fakeNode) Lines(
	_ context.Context, _ domain.Actor, f staffapi.LineFilter, cursor string, _ int,
) (p domain.Page[domain.AuditEntry], err error) {
	if cursor != "" {
		return p, domain.JoinFieldErrors(domain.FieldError{Field: "cursor", Words: "is not one of ours"})
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lines = f
	return domain.Page[domain.AuditEntry]{Items: []domain.AuditEntry{{Seq: 1, User: f.User}}}, nil
}
