package server

import (
	"fmt"

	"serasi/node/api/staffapi"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/idempotency"
	"serasi/node/platform/telemetry"
	"serasi/node/server/datadir"
	"serasi/node/web/admin/accountui"
)

// platformServices are those of node/platform.
type platformServices struct {
	tracer   *telemetry.Tracer
	accounts *access.Accounts
	replays  *idempotency.Book
}

func (n *Node) servePlatform() {
	sessions := n.accounts.Sessions()
	n.serve(
		staffapi.AccountCalls(n.accounts, sessions),
		accountui.Pages(accountui.Deps{Cases: n.cases, Accounts: n.accounts, Sessions: sessions}),
	)
	n.serve(staffapi.ReplacedCalls(n.accounts))
}

func (n *Node) openTracer() (err error) {
	f := n.folder
	n.tracer, err = telemetry.New(telemetry.Config{
		Roots:    f.Config.Roots,
		Endpoint: f.Config.Traces,
		Balai:    string(f.ID.Code),
		Version:  f.Config.Version,
		Log:      f.Log,
	})
	return err
}

// openPlatform opens the accounts, and the stored answers to repeated requests.
func (n *Node) openPlatform() (err error) {
	f := n.folder
	n.accounts, err = access.New(access.Config{
		Store:        f.DB,
		Clock:        f.Clock,
		Zone:         f.Zone,
		TableHooks:   n.tableHooks,
		Cost:         f.Config.Tuning.Password,
		SecondFactor: secondFactorRoles(f.Config),
		AlertWays:    access.AlertWays{Mail: f.Config.Alerts.Relay != "", Phone: f.Config.Alerts.Gateway != ""},
		PasswordDays: f.Config.PasswordDays,
		OwnPasswords: !f.Config.IsRehearsal(), // The accounts of a demo share a published password.
		Issuer:       "SERASI " + string(f.ID.Code),
		Log:          f.Log,
		Facts:        f.Facts,
	})
	if err != nil {
		return fmt.Errorf("accounts: %w", err)
	}
	n.replays = idempotency.New(f.DB, f.Clock, nil)
	n.register(n.replays)
	return nil
}

// secondFactorRoles returns the roles that need a second factor on the pages, because they sign and accept
// transfers or manage the accounts.
func secondFactorRoles(c datadir.Config) []domain.Role {
	if c.Tuning.NoSecondFactor {
		return nil
	}
	return []domain.Role{domain.Head, domain.Supervisor, domain.AdminIT}
}
