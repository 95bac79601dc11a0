package nodetest

import (
	"errors"
	"net/url"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/cluster/officer"
	"serasi/node/platform/vault"
	"serasi/node/server"
	"serasi/node/server/datadir"
	"serasi/node/server/monitor"
	"serasi/node/server/restore/repair"
	"serasi/node/tests/nodetest/virtual"
)

// RecoveryKey is what the sheet in the safe says.
func (s Saved) RecoveryKey() string { return s.identity }

// An Admin is whoever sits at the server of a balai whose disk may be damaged.
type Admin struct {
	*Balai
	Sheet Saved
}

// Config returns the settings of the node.
func (a Admin) Config() datadir.Config { return a.config }

// Supervise does what systemd and serasi run do: it starts a node that does not run or has ended by itself.
// It returns why that fails.
func (a Admin) Supervise() error {
	if a.node == nil {
		return a.start()
	}
	select {
	case err := <-a.ended:
		a.ended <- err
		a.Stop()
		if errors.Is(err, server.ErrRejoin) {
			a.RejoinUnattended()
		}
		return a.start()
	default:
		return nil
	}
}

// Doctor returns what serasi doctor finds, whether or not the node runs.
func (a Admin) Doctor() health.Checkup {
	if a.node == nil {
		return monitor.Diagnose(a.config, "")
	}
	return a.Checkup()
}

// Repair does what serasi restore does in a damaged folder. The next start passes the review, if one is asked for.
func (a Admin) Repair() repair.Repaired {
	a.c.T.Helper()
	a.Stop()
	if !datadir.NeedsRepair(a.Dir) {
		a.c.T.Fatal("serasi restore would not take this for a repair")
	}
	got, err := repair.Run(a.c.T.Context(), a.config, a.Sheet.identity, nil)
	a.require("repair", err)
	a.review = len(got.Review) > 0
	return got
}

// Unlock does what serasi recovery unlock does.
func (a Admin) Unlock() {
	a.c.T.Helper()
	root := a.Dir + time.Now().Format(".root-150405.000")
	a.require("make a root key", vault.NewFile(root))
	a.config.Key = "file:" + root
	a.require("unlock", datadir.ReplaceRootKey(a.c.T.Context(), a.config, a.Sheet.identity))
}

// LoseDisk ends the node of a balai, and gives it an empty folder and no root key.
func (a Admin) LoseDisk() {
	a.c.T.Helper()
	a.c.Kill(a.Code)
	a.newHome()
	a.config.Key = "file:" + a.Dir + ".root"
}

// Officer is the key of the federation's only officer.
func (a Admin) Officer() officer.Key { return a.c.officer }

// FollowReviewLink has an account confirm all access, at the node that the link names, whoever runs that.
func (a Admin) FollowReviewLink(link, login string) error {
	address, err := url.Parse(link)
	if err != nil {
		return err
	}
	rest := &client.Client{URL: address.Scheme + "://" + address.Host, HTTP: virtual.Client(a.c.T)}
	issued, err := rest.SignIn(background, client.SignInInput{Login: login, Password: password, StepUp: true})
	if err != nil {
		return err
	}
	rest.Token = issued.Token
	_, err = rest.ConfirmReview(background, client.ReviewAnswer{Code: address.Fragment})
	return err
}
