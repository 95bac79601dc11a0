package partnerintake

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
	"serasi/node/referrals/partner"
)

// LinkPage is the page of the public port on which an agent sets up their account.
const LinkPage = "/meja/awal"

// A PartnerAccount lets one person of a partner sign in at the public port.
type PartnerAccount struct {
	ID      domain.UserID    `json:"id"`
	Partner domain.BalaiCode `json:"partner"`
	NewPartnerAccount
	Disabled  bool                `json:"disabled,omitempty"`
	Unclaimed bool                `json:"unclaimed,omitempty" doc:"Its owner has yet to choose a password"`
	Waiting   int                 `json:"waiting,omitempty" doc:"Unsent referrals whose next step only this account can take. Of one just closed: those that it leaves"`
	Link      *access.AccountLink `json:"link,omitempty" doc:"Shown this once. Its code is typed into /meja/awal at the public port"`
}

// NewPartnerAccount is what an account of a partner is made of.
type NewPartnerAccount struct {
	Login string `json:"login" doc:"3 to 32 of a-z, 0-9, dot, dash and underscore"`
	Name  string `json:"name"`
	Role  Role   `json:"role" doc:"fasilitator, front office, back office, staf, kepala bidang or manajer"`
}

// A PartnerAccountChange replaces the role of an account, and whether it is closed.
type PartnerAccountChange struct {
	Role     Role `json:"role,omitempty" doc:"Without it the role stays"`
	Disabled bool `json:"disabled,omitempty"`
}

func roleOf(stored []domain.Role) Role {
	return Role(strings.TrimPrefix(domain.JoinCodes(stored), rolePrefix))
}

func accountOf(u domain.User) PartnerAccount {
	return PartnerAccount{
		ID:                u.ID,
		Partner:           domain.BalaiCode(u.Unit),
		NewPartnerAccount: NewPartnerAccount{Login: u.Login, Name: u.Name, Role: roleOf(u.Roles)},
		Disabled:          u.Disabled,
		Unclaimed:         u.Unclaimed,
	}
}

func (r Role) check() error {
	var f domain.Checker
	f.OneOf("role", string(r), domain.StringsOf(Roles...)...)
	return domain.JoinFieldErrors(f...)
}

// Accounts returns the accounts of a partner, by name.
func (svc *StaffService) Accounts(_ context.Context, by domain.Actor, code domain.BalaiCode) (list []PartnerAccount, err error) {
	err = svc.cfg.ViewImpersonal(func(tx domain.Tx) error {
		_, missing := partner.Load(tx, code)
		var err error
		list, err = svc.accountsWithWaiting(tx, code)
		return cmp.Or(svc.cfg.ForReading().Authorizer.Check(tx, by, access.KeepPartnerAccounts, nil), missing, err)
	})
	slices.SortFunc(list, func(a, b PartnerAccount) int { return cmp.Compare(a.Name, b.Name) })
	return stored.ZeroOnError(list, err)
}

func (svc *StaffService) keepAccount(
	ctx context.Context, by domain.Actor, what string, f func(domain.Tx) (PartnerAccount, error),
) (a PartnerAccount, err error) {
	err = svc.cfg.Write(ctx, by, access.KeepPartnerAccounts, what, func(tx *domain.GuardedTx) error {
		a, err = f(tx)
		tx.Line.Why = "account " + string(a.ID)
		return err
	})
	return stored.ZeroOnError(a, err)
}

// AddAccount makes an account, with the link by which its owner chooses a password.
func (svc *StaffService) AddAccount(
	ctx context.Context, by domain.Actor, code domain.BalaiCode, in NewPartnerAccount,
) (PartnerAccount, error) {
	return svc.keepAccount(ctx, by, "new partner account", func(tx domain.Tx) (PartnerAccount, error) {
		_, missing := partner.Keep(tx, code)
		if err := cmp.Or(missing, in.Role.check()); err != nil {
			return PartnerAccount{}, err
		}
		u, err := svc.agents.Add(tx, access.NewUser{Login: in.Login, Name: in.Name, Roles: in.Role.stored(), Unit: string(code)})
		if err != nil {
			return PartnerAccount{}, err
		}
		a, err := svc.withLink(tx, u.ID)
		if err != nil {
			return a, err
		}
		return a, svc.UpdateStandIns(tx)
	})
}

// LinkAccount gives a new link, for an owner who has lost the password or the telephone.
func (svc *StaffService) LinkAccount(ctx context.Context, by domain.Actor, id domain.UserID) (PartnerAccount, error) {
	return svc.keepAccount(ctx, by, "partner account link", func(tx domain.Tx) (PartnerAccount, error) {
		return svc.withLink(tx, id)
	})
}

func (svc *StaffService) withLink(tx domain.Tx, id domain.UserID) (PartnerAccount, error) {
	u, link, err := svc.agents.Link(tx, id)
	a := accountOf(u)
	a.Link = &link
	return a, err
}

// ChangeAccount changes, closes or reopens an account. Its sessions end at once, and its steps go to
// whoever is left.
func (svc *StaffService) ChangeAccount(
	ctx context.Context, by domain.Actor, id domain.UserID, in PartnerAccountChange,
) (PartnerAccount, error) {
	return svc.keepAccount(ctx, by, "partner account", func(tx domain.Tx) (PartnerAccount, error) {
		patch := access.UserPatch{Disabled: &in.Disabled}
		if in.Role != "" {
			if err := in.Role.check(); err != nil {
				return PartnerAccount{}, err
			}
			patch.Roles = new(in.Role.stored())
		}
		u, err := svc.agents.Change(tx, id, patch)
		if err != nil {
			return PartnerAccount{}, err
		}
		a := accountOf(u)
		a.Waiting, err = svc.waitingFor(tx, a)
		if err != nil {
			return a, err
		}
		return a, svc.UpdateStandIns(tx)
	})
}

// An Agent is somebody of a partner who has signed in. Only PartnerService.Agent and PartnerService.Program make one that may do anything.
type Agent struct {
	Name    string
	Role    Role
	Partner partner.Partner
	actor   domain.Actor
	purpose string // of a program
}

// ID names the agent's account.
func (a Agent) ID() domain.UserID { return a.actor.User }

// May reports whether the agent has a right.
func (a Agent) May(right Right) bool {
	return a.actor.User != "" && a.Role.May(right) && (right != MayCount || a.Partner.Kind == "lks")
}

var errNoRight = domain.Forbidden.Because("your role may not do this")

func (a Agent) need(right Right) error {
	if !a.May(right) {
		return errNoRight
	}
	return nil
}

// agentAuthorizer stands in for the authorizer of the staff. It asks for one right, and opens no case.
type agentAuthorizer struct {
	agent Agent
	right Right
}

func (g agentAuthorizer) Check(_ domain.Tx, _ domain.Actor, _ domain.Action, c *domain.Case) error {
	if c != nil {
		return errNoRight
	}
	return g.agent.need(g.right)
}

// read runs f for an agent who has a right, and records that.
func (s *PartnerService) read(ctx context.Context, a Agent, right Right, what string, f func(*domain.GuardedTx) error) error {
	return s.guard(a, right).Read(ctx, a.actor, partnerReads, what, a.withPurpose(f))
}

// write is read for a change.
func (s *PartnerService) write(ctx context.Context, a Agent, right Right, what string, f func(*domain.GuardedTx) error) error {
	return s.guard(a, right).Write(ctx, a.actor, partnerWrites, what, a.withPurpose(f))
}

func (s *PartnerService) guard(a Agent, right Right) domain.Guard {
	return domain.Guard{Store: s.cfg.Store, Authorizer: agentAuthorizer{a, right}, Trail: s.cfg.Trail}
}

// MayAdvance reports whether the agent may take a referral from s to its next state.
func (a Agent) MayAdvance(s State) bool { return a.May(chainRights[s]) }

// Sessions signs agents in and out. It knows no account of the staff.
func (s *PartnerService) Sessions() *access.Sessions { return s.agents.Sessions }

// Agent returns whom a cookie belongs to. The error is Unknown if the session is over, or if the
// balai no longer works with their partner.
func (s *PartnerService) Agent(ctx context.Context, cookie string) (Agent, error) {
	by, _, err := s.agents.Session(ctx, cookie)
	if err != nil {
		return Agent{}, err
	}
	by.Via = "partner"
	a := Agent{Name: by.Name, Role: roleOf(by.Roles), actor: by}
	err = s.cfg.ViewImpersonal(func(tx domain.Tx) (err error) {
		if a.Partner, err = partner.Load(tx, domain.BalaiCode(by.Unit)); a.Partner.Ended {
			return domain.Unknown.Because("this account does not exist or is disabled")
		}
		return err
	})
	return stored.ZeroOnError(a, err)
}

// Admit returns Forbidden unless the agent has a right, and records a refusal.
func (s *PartnerService) Admit(ctx context.Context, a Agent, right Right) error {
	return s.cfg.Deny(ctx, a.actor.Did(partnerReads, ofReferral), a.need(right))
}

// SetPassword changes the agent's own password.
func (s *PartnerService) SetPassword(ctx context.Context, a Agent, old, password string) error {
	return s.agents.SetOwnPassword(ctx, a.actor, old, password)
}
