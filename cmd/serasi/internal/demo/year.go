package demo

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/node/client"
	"serasi/node/server/bench/simyear"
	"serasi/node/server/bench/simyear/truth"
)

// yearWorkers share the simulated clients with the account peksos. Their logins are their first names.
var yearWorkers = []string{
	"Bayu Saputra", "Citra Anggraini", "Dimas Pamungkas", "Fitri Handayani", "Galih Permana",
	"Indah Safitri", "Kurnia Wijaya", "Nanda Puspita", "Prasetya Utama",
}

// A pastYear enters a simulated year at the first balai, in turns with the diary.
type pastYear struct {
	*Cluster
	node   *Node
	year   *simyear.Year
	clerk  *simyear.Clerk
	tokens sync.Map // of yearWorkers, by login
}

// simulatedPeriod is twelve whole months, and this one until yesterday.
func simulatedPeriod() truth.Period {
	today := truth.DayOf(time.Now())
	return truth.Period{First: today.Month(-12).First, Last: today - 1}
}

// foundingOffset is how far the first balai's clock is moved when it is founded.
func (d *Cluster) foundingOffset() time.Duration {
	if d.withYear {
		return time.Until(simulatedPeriod().First.At(7))
	}
	return -longAgo
}

// beginYear enters the months before the diary. Without --year it returns nil, which enters nothing.
func (d *Cluster) beginYear(ctx context.Context) (y *pastYear, err error) {
	if !d.withYear {
		return y, nil
	}
	n, period := d.State.Nodes[0], simulatedPeriod()
	size := simyear.Size{
		Code: n.Code, Clients: 560, Residents: 80, Admissions: 120, Workers: 1 + len(yearWorkers), Staff: 60, ServiceGap: 120, Diligent: true,
	}
	d.scene(n.Code, Head,
		d.T("mengimpor daftar %d orang; lalu satu tahun kerja …", "imports a register of %d people; a year of work follows …"), size.Clients)
	y = &pastYear{Cluster: d, node: n, year: simyear.Generate(1, period, size)}
	office, err := y.hireWorkers(ctx)
	if err != nil {
		return nil, err
	}
	y.clerk = simyear.NewClerk(y.year, simyear.Environment{
		Offices: map[string]simyear.Office{n.Code: office}, SetClock: y.setClock, Wait: d.until, Parallel: 8,
	})
	if err := y.workUntil(ctx, time.Now().Add(-longAgo)); err != nil {
		return nil, err
	}
	return y, y.renewCredentials(ctx)
}

// renewCredentials replaces the tokens, which last only a year.
func (y *pastYear) renewCredentials(ctx context.Context) error {
	if err := poll.InParallel(Accounts, func(a Account) error { return y.enrol(ctx, y.node, a.role, y.userAt(y.node, a.role)) }); err != nil {
		return err
	}
	return y.signInWorkers(ctx)
}

func (d *Cluster) userAt(n *Node, role string) string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return n.Users[role]
}

func loginOf(name string) string { return strings.ToLower(strings.Fields(name)[0]) }

func (y *pastYear) hireWorkers(ctx context.Context) (simyear.Office, error) {
	first := simyear.Account{ID: y.userAt(y.node, Worker), Login: Worker, Name: staffNames[y.node.Code]["peksos"]}
	office := simyear.Office{As: y.clientOf, Head: Head, Supervisor: "supervisor", Workers: []simyear.Account{first}}
	for _, name := range yearWorkers {
		in := client.NewUser{Login: loginOf(name), Name: name, Roles: []string{Worker}, Unit: "rehabilitasi", Password: y.State.Password}
		u, err := y.As(y.node.Code, Admin).CreateUser(ctx, in)
		if err != nil {
			return office, fmt.Errorf("account %s: %w", in.Login, err)
		}
		office.Workers = append(office.Workers, simyear.Account{ID: u.ID, Login: in.Login, Name: name})
	}
	return office, y.signInWorkers(ctx)
}

func (y *pastYear) signInWorkers(ctx context.Context) error {
	return poll.InParallel(yearWorkers, func(name string) error {
		in := client.CreateTokenInput{
			Login: loginOf(name), Password: y.State.Password, Label: "demo", Scopes: []string{"read", "write"}, Days: 365,
		}
		issued, err := y.As(y.node.Code, "").CreateToken(ctx, in)
		y.tokens.Store(in.Login, issued.Token)
		return err
	})
}

// clientOf takes a role of the demo, or the login of one of yearWorkers. The clerk never repeats a call, so it needs no keys.
func (y *pastYear) clientOf(account string) *client.Client {
	c := y.Session(y.node.Code, account)
	if token, found := y.tokens.Load(account); found {
		c.Token = token.(string)
	}
	return c.WithKey(client.NoKey)
}

func (y *pastYear) setClock(_ context.Context, now time.Time) error {
	return y.setPastClock(now)
}

// workUntil enters the days up to that of t.
func (y *pastYear) workUntil(ctx context.Context, t time.Time) error {
	if y == nil {
		return nil
	}
	return y.clerk.WorkUntil(ctx, min(truth.DayOf(t), y.year.Last))
}

// signReports comes after the diary, whose houses and staff count in earlier months too. It leaves the last two months
// to the diary and the tour.
func (y *pastYear) signReports(ctx context.Context) error {
	if y == nil {
		return nil
	}
	for i := range 10 {
		month := y.year.First.Month(i)
		if _, err := y.clerk.Sign(ctx, y.year.Balai[0], month); err != nil {
			return fmt.Errorf("sign the report of %s: %w", month.MonthName(), err)
		}
	}
	return nil
}
