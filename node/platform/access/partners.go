package access

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/staffing"
)

// PartnerAccounts are the accounts of people who work for a partner. They share all code with the
// accounts of staff, and no row: a password, cookie or link of one kind means nothing to the other.
// The caller decides who may change them, and writes the audit line.
type PartnerAccounts struct {
	accounts *Accounts
	*Sessions
}

// ForPartners returns the accounts of partners. Call it once. They have their own throttle and
// hash one password at a time, so that strangers at the public port cannot keep staff from signing in.
func (a *Accounts) ForPartners() (*PartnerAccounts, error) {
	apart, err := New(Config{
		Store:  partnerStore{a.store},
		Clock:  a.clock,
		Cost:   a.passwords.cost,
		AtOnce: 1,
		Issuer: a.issuer + " mitra",
		Log:    a.log,
		Facts:  a.facts,
	})
	if err != nil {
		return nil, err
	}
	return &PartnerAccounts{apart, apart.Sessions()}, nil
}

// Add stores an account without a password. Its roles are not those of staff, so the caller checks them.
func (p *PartnerAccounts) Add(tx domain.Tx, in NewUser) (domain.User, error) {
	in.Login, in.Password = staffing.FoldLogin(in.Login), ""
	faults := slices.DeleteFunc(newUserFieldErrors(in), func(f domain.FieldError) bool { return f.Field == "roles" })
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return domain.User{}, err
	}
	row, err := p.accounts.newAccount(context.Background(), in)
	if err != nil {
		return domain.User{}, err
	}
	return stored.ZeroOnError(row.User, addAccount(partnerTx{tx}, row))
}

// All returns the accounts of all partners.
func (p *PartnerAccounts) All(tx domain.Tx) ([]domain.User, error) {
	return domain.UsersTable.Rows(partnerTx{tx}, domain.NodeOwner)
}

// Change edits an account, and ends its sessions and its link.
func (p *PartnerAccounts) Change(tx domain.Tx, id domain.UserID, c UserPatch) (domain.User, error) {
	row, err := getAccount(partnerTx{tx}, id)
	if err != nil {
		return domain.User{}, err
	}
	row.User, row.Era = patchedUser(row.User, c), row.Era+1
	return row.User, saveAccount(p.accounts.facts, partnerTx{tx}, row)
}

// Link returns a link by which the owner of an account chooses a password.
func (p *PartnerAccounts) Link(tx domain.Tx, id domain.UserID) (domain.User, AccountLink, error) {
	row, err := getAccount(partnerTx{tx}, id)
	if err == nil && row.Disabled {
		err = domain.Conflict.Because("this account is disabled")
	}
	if err != nil {
		return domain.User{}, AccountLink{}, err
	}
	l := link{User: id, Era: row.Era, Until: p.accounts.clock().UTC().Add(userLinkFor)}
	given, err := p.accounts.addLink(partnerTx{tx}, l, row.Login)
	return row.User, given, err
}

// SetOwnPassword changes the password of by, and ends their other sessions.
func (p *PartnerAccounts) SetOwnPassword(ctx context.Context, by domain.Actor, old, password string) error {
	return p.accounts.SetPassword(ctx, by, by.User, old, password)
}

// partnerStore gives out transactions that reach no table of the staff, except the audit trail.
// While access is suspended it gives out none.
type partnerStore struct{ store domain.Store }

func (s partnerStore) Update(ctx context.Context, f func(domain.Tx) error) error {
	return s.store.Update(ctx, asPartner(f))
}

func (s partnerStore) View(f func(domain.Tx) error) error {
	return s.store.View(asPartner(f))
}

func asPartner(f func(domain.Tx) error) func(domain.Tx) error {
	return func(tx domain.Tx) error {
		if err := refuseIfSuspended(tx, suspendedOutside); err != nil {
			return err
		}
		return f(partnerTx{tx})
	}
}

// partnerTx does not embed its transaction, so that a new method of domain.Tx cannot bypass it.
type partnerTx struct{ tx domain.Tx }

func partnerTable(t table.Name, id string) table.Name {
	if t == table.Audit || t == table.Settings && id == trailHeadRow.ID {
		return t
	}
	return table.OfPartners + t
}

func (p partnerTx) Get(t table.Name, owner, id string, into any) (bool, error) {
	return p.tx.Get(partnerTable(t, id), owner, id, into)
}

func (p partnerTx) Put(t table.Name, owner, id string, v any) error {
	return p.tx.Put(partnerTable(t, id), owner, id, v)
}

func (p partnerTx) Delete(t table.Name, owner, id string) error {
	return p.tx.Delete(table.OfPartners+t, owner, id)
}

func (p partnerTx) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	return p.tx.Each(table.OfPartners+t, owner, from, f)
}

func (p partnerTx) All(t table.Name, f func(string, string, func(any) error) (bool, error)) error {
	return p.tx.All(table.OfPartners+t, f)
}

func (p partnerTx) Last(t table.Name, owner string) (string, error) {
	return p.tx.Last(table.OfPartners+t, owner)
}

func (p partnerTx) After(f func()) { p.tx.After(f) }
