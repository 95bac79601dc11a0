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
	"serasi/node/web/cases/privacyui"
)

// platformServices are those of node/platform.
type platformServices struct {
	tracer   *telemetry.Tracer
	accounts *access.Accounts
	replays  *idempotency.Book
	privacy  *access.Privacy
}

func (n *Node) servePlatform() {
	sessions := n.accounts.Sessions()
	n.serve(
		staffapi.AccountCalls(n.privacy, sessions),
		accountui.Pages(accountui.Deps{Cases: n.cases, Privacy: n.privacy, Sessions: sessions}),
	)
	n.serve(
		staffapi.PrivacyCalls(n.cases, n.privacy, n.admin),
		privacyui.Pages(privacyui.Deps{Cases: n.cases, Privacy: n.privacy, Partners: n.partners, DataRights: n.dataRights}),
	)
	n.serve(staffapi.ReplacedCalls(n.privacy))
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

func (n *Node) openPrivacy() (err error) {
	n.privacy, err = access.NewPrivacy(access.PrivacyConfig{
		Accounts: n.accounts,
		Shred:    n.folder.DB.Shred,
		Zone:     n.folder.Zone,
		Keepers:  n.tableHooks,
		Forget:   n.dropFromIndexes,
	})
	if err != nil {
		return fmt.Errorf("privacy: %w", err)
	}
	return nil
}

// dropFromIndexes removes an erased case from the indexes in memory. An erasure calls it before it destroys the case's key.
func (n *Node) dropFromIndexes(id domain.CaseID) {
	n.index.Remove(id)
	n.tasks.Changed(id)
}
