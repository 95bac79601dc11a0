package nodetest

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/referrals/handoff"
	"serasi/node/server/bench/simyear"
	"serasi/node/server/datadir"
)

const (
	day = 24 * time.Hour
	// tokenRenewal is well within the 90 days for which a token is good.
	tokenRenewal = 60 * day
)

// StartYear runs the balai of a simulated year with their clocks on its first day, and returns the clerk who enters it.
// The account "worker" is the first social worker of each balai. Call it under virtual.Test.
func StartYear(t testing.TB, adjust func(*datadir.Config), year *simyear.Year) (*Cluster, *simyear.Clerk) {
	t.Helper()
	var offset atomic.Int64
	renewed := year.First.At(7)
	leased := renewed
	offset.Store(int64(time.Until(renewed)))
	var codes []string
	for _, b := range year.Balai {
		codes = append(codes, b.Code)
	}
	c := Start(t, func(cfg *datadir.Config) {
		cfg.Tuning.ClockOffset = func() time.Duration { return time.Duration(offset.Load()) }
		if adjust != nil {
			adjust(cfg)
		}
	}, codes...)
	env := simyear.Environment{Offices: map[string]simyear.Office{}, Wait: c.waitOrFail}
	for _, b := range year.Balai {
		env.Offices[b.Code] = c.Of(b.Code).hireOffice(b.Workers)
		if b.Careless {
			c.Of(b.Code).removeUnits()
		}
	}
	env.SetClock = func(_ context.Context, now time.Time) error {
		offset.Store(int64(time.Until(now)))
		if len(c.Balai) > 1 && now.Sub(leased) > handoff.Lease-3*day {
			leased = now
			c.waitForLeases(now)
		}
		if now.Sub(renewed) > tokenRenewal {
			renewed = now
			for _, b := range c.Balai {
				b.renewOffice(env.Offices[b.Code])
			}
		}
		return nil
	}
	return c, simyear.NewClerk(year, env)
}

// waitForLeases keeps the nodes from taking the skipped days for an outage.
func (c *Cluster) waitForLeases(now time.Time) {
	for _, b := range c.Balai {
		c.WaitFor(b.Code+" to renew its lease", func() bool { return now.Sub(b.Member(b.Code).Heard) < 2*day })
	}
}

func (c *Cluster) waitOrFail(_ context.Context, what string, done func() (bool, error)) (err error) {
	c.WaitFor(what, func() (yes bool) {
		yes, err = done()
		return yes || err != nil
	})
	return err
}

var workerScopes = []string{"read", "write", "handoff"}

func (b *Balai) hireOffice(workers int) simyear.Office {
	b.c.T.Helper()
	o := simyear.Office{As: b.As, Head: "head", Supervisor: "supervisor", PrivacyOfficer: b.confirmedPrivacyOfficer}
	for i := range workers {
		login := "worker"
		if i > 0 {
			login += string([]rune{'a' + rune(i/26), 'a' + rune(i%26)}) // the import matches names by their letters
			b.Hire(login, domain.Worker, workerScopes...)
		}
		me, err := b.As(login).Me(background)
		b.require("read an account", err)
		o.Workers = append(o.Workers, simyear.Account{ID: me.User, Login: login, Name: me.Name})
	}
	return o
}

// removeUnits leaves the accounts as those of an IT admin who skips the optional field.
func (b *Balai) removeUnits() {
	b.c.T.Helper()
	users, err := b.As("admin").ListUsers(background)
	b.require("list the accounts", err)
	for _, u := range users.Items {
		if u.Unit == "" {
			continue
		}
		b.byTwo(func(admin string) error {
			_, err := b.As(admin).ChangeUser(background, u.ID, u.Version, client.UserPatch{Unit: new("")})
			return err
		})
	}
}

func (b *Balai) renewOffice(o simyear.Office) {
	b.c.T.Helper()
	b.RenewTokens()
	for _, w := range o.Workers[1:] {
		b.tokens.Store(w.Login, b.token(w.Login, workerScopes))
	}
}

// confirmedPrivacyOfficer has just given the password again, as an erasure asks.
func (b *Balai) confirmedPrivacyOfficer() *client.Client {
	b.SignInAgain("dpo", "read", "write", "stepup")
	return b.As("dpo")
}
