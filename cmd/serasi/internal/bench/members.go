package bench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/server/member"
)

// enlarge takes in members until there are n, of which so many cannot be dialled. Of the other newcomers every
// second one carries, and no voter does, so that each kind shows what it costs. From here on the nodes
// run as in the field: the quick gossip of a rehearsal is for a handful.
func (f *Fleet) enlarge(ctx context.Context, n, carried int) error {
	voters := slices.Clone(f.State.Nodes)
	for i := range n - len(voters) {
		one := &demo.Node{Code: fleetCode(len(voters) + i), Zone: "WIB"}
		closed := i * carried / (n - len(voters))
		one.Closed = (i+1)*carried/(n-len(voters)) > closed
		one.NoRelay = one.Closed || (i-closed)%2 == 1
		// The system gives each process the same share, but the leader and the relays work for many.
		if one.Nice = 4; one.NoRelay {
			one.Nice = 10
		}
		if err := one.TakeAnyPorts(); err != nil {
			return err
		}
		f.State.Nodes = append(f.State.Nodes, one)
	}
	newcomers := f.State.Nodes[len(voters):]
	relays := slices.DeleteFunc(slices.Clone(newcomers), func(n *demo.Node) bool { return n.NoRelay })
	for _, v := range voters {
		v.NoRelay = len(relays) >= 2 // a carried member goes on asking until it has two
	}
	if err := poll.InParallel(voters, func(n *demo.Node) error { return f.staff(ctx, n) }); err != nil {
		return err
	}
	asked, err := f.letAsk(ctx, newcomers)
	if err := errors.Join(err, f.StopAll()); err != nil {
		return err
	}
	if f.crowded() { // threads that look for work would take it from each other
		f.Env, f.TimerSlack = append(f.Env, "GOMAXPROCS=1"), 5*time.Millisecond
	}
	f.Production, f.LogLevel = true, "debug" // gossip logs its suspicions at this level
	if err := poll.InParallel(voters, func(n *demo.Node) error { return f.restart(ctx, n) }); err != nil {
		return err
	}
	for len(newcomers) > 0 {
		wave := newcomers[:min(len(newcomers), 8)]
		if err := f.takeIn(ctx, wave, asked); err != nil {
			return err
		}
		newcomers = newcomers[len(wave):]
	}
	return nil
}

// takeIn approves and starts some newcomers, and waits until they follow the leader. Each shakes hands with
// all members, and more at once than the machine bears would miss their time-outs and begin again.
func (f *Fleet) takeIn(ctx context.Context, wave []*demo.Node, asked map[*demo.Node]member.SetupResult) error {
	if err := f.awaitCalm(ctx); err != nil {
		return err
	}
	err := poll.InParallel(wave, func(n *demo.Node) error {
		if err := f.Approve(ctx, f.As(f.State.Nodes[0].Code, demo.Admin), n, asked[n], f.officer); err != nil {
			return fmt.Errorf("%s: %w", n.Code, err)
		}
		return nil
	})
	if err != nil {
		return err
	}
	if err := poll.InParallel(wave, func(n *demo.Node) error { return f.restart(ctx, n) }); err != nil {
		return err
	}
	if len(f.Processes) == len(f.State.Nodes) { // the last are waited for by whoever measures that
		return nil
	}
	f.news(finding{Name: "started", N: float64(len(f.Processes)), Unit: "nodes"})
	return waitAtEach(ctx, wave, "a leader for the newcomers", func(n *demo.Node) error {
		s, err := f.status(ctx, n.Code)
		if err == nil && s.Raft.Leader == "" {
			return errors.New("it has none")
		}
		return err
	})
}

// letAsk has newcomers ask to join, a few at a time. Each makes its accounts while it waits and passwords
// are cheap, and is stopped again.
func (f *Fleet) letAsk(ctx context.Context, newcomers []*demo.Node) (map[*demo.Node]member.SetupResult, error) {
	asked := map[*demo.Node]member.SetupResult{}
	var askedMu sync.Mutex
	for few := range slices.Chunk(newcomers, 4) {
		err := poll.InParallel(few, func(n *demo.Node) error {
			made, err := f.AskToJoin(ctx, f.State.Nodes[0], n)
			if err == nil {
				askedMu.Lock()
				asked[n] = made
				askedMu.Unlock()
				err = f.StartWithAdmin(ctx, n, made)
			}
			if err == nil {
				err = f.WaiveSecondFactor(ctx, n)
			}
			if err == nil {
				err = f.staff(ctx, n)
			}
			if err != nil {
				return fmt.Errorf("%s: %w", n.Code, err)
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
		for _, n := range few {
			err = errors.Join(err, f.Processes[n.Code].Stop())
			delete(f.Processes, n.Code)
		}
		if err != nil {
			return nil, err
		}
	}
	return asked, nil
}

// staff makes the accounts that open a case, offer it and sign a month.
func (f *Fleet) staff(ctx context.Context, n *demo.Node) error {
	if err := f.CreateAccounts(ctx, n, func(role string) bool { return role == demo.Worker }); err != nil {
		return err
	}
	return f.CreateAccounts(ctx, n, func(role string) bool { return role == demo.Head })
}

// waitAtEach waits until check finds nothing at one member after the other, and asks none again that was
// content: asking all in every round would take the processor from them.
func waitAtEach(ctx context.Context, left []*demo.Node, what string, check func(*demo.Node) error) error {
	var odd error
	err := poll.Every(ctx, 250*time.Millisecond, patience, fmt.Errorf("%s: %w", what, context.DeadlineExceeded), func() (bool, error) {
		for ; len(left) > 0; left = left[1:] {
			if odd = check(left[0]); odd != nil {
				return false, nil //nolint:nilerr // it is asked again
			}
		}
		return true, nil
	})
	if err != nil {
		return fmt.Errorf("%w: %s: %w", err, left[0].Code, odd)
	}
	return nil
}

// everyStatement waits until each member shows something of each, on the page that watches them all.
func (f *Fleet) everyStatement(ctx context.Context, what string, has func(client.Watched) bool) error {
	return waitAtEach(ctx, f.State.Nodes, what, func(n *demo.Node) error {
		w, err := f.As(n.Code, demo.Admin).Watch(ctx)
		if have := slices.DeleteFunc(w.Balais, func(b client.Watched) bool { return !has(b) }); err == nil && len(have) != len(f.State.Nodes) {
			return fmt.Errorf("it has %d", len(have))
		}
		return err
	})
}

// everyHealth waits until each member knows of each how it is, and by which way it is reached.
func (f *Fleet) everyHealth(ctx context.Context) error {
	return f.everyStatement(ctx, "the health of all", func(b client.Watched) bool {
		closed := f.Node(b.Balai).Closed
		return b.Vitals != nil && b.Closed == closed && (!closed || len(b.Carriers) > 0)
	})
}

// stateAll has each member make one statement, and waits until each has all. It is that of the directory,
// which alone can be asked for, at the size of one of health; all travel the same way.
func (f *Fleet) stateAll(ctx context.Context) error {
	phone := func(code string) string { return "0271 555 " + code[1:] }
	words := strings.Repeat("Jalan Rekaan ", 14)
	err := f.inTurn(ctx, func(n *demo.Node) error {
		p := client.Profile{Code: n.Code, Name: "Sentra Rekaan " + n.Code, Region: "33", Phone: phone(n.Code)}
		p.Address, p.Opening, p.Sites = words, words, []string{words + "1", words + "2"}
		_, err := f.As(n.Code, demo.Head).SetOwnProfile(ctx, 0, p)
		return err
	})
	if err != nil {
		return err
	}
	return f.everyStatement(ctx, "the statements of all", func(b client.Watched) bool { return b.Phone == phone(b.Balai) })
}

// signAll has each member sign the last month, and waits until each has the same months of all.
func (f *Fleet) signAll(ctx context.Context) error {
	month := demo.MonthBefore(time.Now().In(format.WIB), 1)
	err := f.inTurn(ctx, func(n *demo.Node) error {
		c := f.As(n.Code, demo.Head)
		complete := client.EditReportEntriesInput{Values: map[string]string{"complete": "ya"}} // the balai is newer than the month
		if _, err := c.EditReportEntries(ctx, month, 0, complete); err != nil {
			return err
		}
		r, err := c.GetReport(ctx, month, client.GetReportQuery{})
		if err == nil {
			_, err = c.SignReport(ctx, month, client.SignReportInput{Hash: r.Hash})
		}
		return err
	})
	if err != nil {
		return err
	}
	first := ""
	return waitAtEach(ctx, f.State.Nodes, "the months of all", func(n *demo.Node) error {
		c, err := f.As(n.Code, demo.Head).GetCountry(ctx, month)
		if n == f.State.Nodes[0] {
			first = c.Fingerprint
		}
		have := slices.DeleteFunc(c.Balai, func(b client.CountryBalai) bool { return b.Signer != b.ID })
		if err == nil && (len(have) != len(f.State.Nodes) || c.Fingerprint != first) {
			return fmt.Errorf("it has %d, with the fingerprint %s", len(have), c.Fingerprint)
		}
		return err
	})
}
