package demo

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/node/client"
	"serasi/node/cluster/officer"
	"serasi/node/server/member"
)

// founder and its neighbour come up first, because the first stories are played there.
const founder, neighbour = "MGL", "GWA"

// firstStart makes the federation: one balai founds it, the others are invited, ask, and are approved by two of
// three officers, as it is done in the field. The big balai plays its past meanwhile, and is approved last.
func (d *Cluster) firstStart(ctx context.Context) (err error) {
	d.Tell(d.T("Menyiapkan lima balai di %s …", "Setting five balai up in %s …"), d.typed)
	officers, kept, err := d.NewOfficers()
	if err != nil {
		return err
	}
	defer func() {
		keepErr := kept()
		err = errors.Join(err, keepErr)
	}()
	host, big := d.Node(founder), d.State.Nodes[0]
	if d.withYear {
		err = d.playYearOfTransfers(ctx, officers)
	} else {
		err = d.foundAt(ctx, host, officers)
	}
	if err != nil {
		return err
	}
	big.clock = d.clockOf(big.Code)
	if err := moveClock(big.clock, d.foundingOffset()); err != nil {
		return err
	}
	request, err := d.AskToJoin(ctx, host, big)
	if err != nil {
		return fmt.Errorf("%s: %w", big.Code, err)
	}
	var year *pastYear
	both, untilOneFails := errgroup.WithContext(ctx)
	both.Go(func() error { return d.openSmallBalai(untilOneFails, host, officers[:2]) })
	both.Go(func() (err error) {
		year, err = d.liveThePast(untilOneFails, big, request)
		return err
	})
	if err := both.Wait(); err != nil {
		return err
	}
	if err := d.approveAll(ctx, host, big, request, officers[:2]); err != nil {
		return fmt.Errorf("%s: %w", big.Code, err)
	}
	if err := d.settle(ctx); err != nil {
		return err
	}
	if err := d.finishBigBalai(ctx, big, year); err != nil {
		return fmt.Errorf("%s: %w", big.Code, err)
	}
	if err := d.backUpAll(ctx); err != nil {
		return err
	}
	if err := d.publishCircular(ctx, officers[:2]); err != nil {
		return err
	}
	if err := d.writeTokens(); err != nil {
		return err
	}
	if err := d.playTogether(ctx); err != nil {
		return err
	}
	if err := d.askAllBalai(ctx, officers[:2]); err != nil {
		return err
	}
	return d.confirmTestMessages(ctx)
}

func (d *Cluster) foundAt(ctx context.Context, n *Node, officers []officer.Key) error {
	cfg, err := d.Prepare(n)
	if err != nil {
		return err
	}
	cfg.Clock = n.clock
	charter := member.Founding{Code: n.Code, Zone: n.Zone, K: 2, Seats: 5}
	for _, o := range officers {
		charter.Officers = append(charter.Officers, o.Public())
	}
	made, err := member.Init(ctx, cfg, charter)
	if err != nil {
		return err
	}
	d.scene(n.Code, Admin, d.T("mendirikan federasi %.8s", "founds the federation %.8s"), made.Federation)
	return d.StartWithAdmin(ctx, n, made)
}

// liveThePast starts a balai that is not yet a member, with its clock set back. Among members that would look like a fault.
func (d *Cluster) liveThePast(ctx context.Context, n *Node, request member.SetupResult) (*pastYear, error) {
	if err := d.StartWithAdmin(ctx, n, request); err != nil {
		return nil, err
	}
	if err := d.CreateAllAccounts(ctx, n); err != nil {
		return nil, err
	}
	if err := d.nameBalai(ctx, n); err != nil {
		return nil, err
	}
	year, err := d.playPast(ctx)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", n.Code, err)
	}
	if err := d.backUpEarly(ctx, n); err != nil {
		return nil, fmt.Errorf("%s: %w", n.Code, err)
	}
	d.scene(n.Code, Worker, "%s",
		d.T("sebelas pekan kerja: orang di asrama, surat, laporan", "eleven weeks of work: people in the beds, letters, reports"))
	return year, nil
}

// finishBigBalai enters what is of today, or needs a member.
func (d *Cluster) finishBigBalai(ctx context.Context, n *Node, year *pastYear) error {
	if err := d.renewKeys(ctx, n); err != nil {
		return err
	}
	if err := year.signReports(ctx); err != nil {
		return err
	}
	if err := d.hireProfessions(ctx); err != nil {
		return err
	}
	return poll.InParallel([]func(context.Context) error{
		d.showDanger, d.reportTheCountry,
		func(ctx context.Context) error { return d.furnish(ctx, n) },
	}, func(do func(context.Context) error) error { return do(ctx) })
}

// renewKeys replaces the keys that have grown old in the node's past. With an old TLS key it would restart in the middle of a story.
func (d *Cluster) renewKeys(ctx context.Context, n *Node) error {
	if d.withYear {
		if err := d.renewTLSKey(ctx, n); err != nil {
			return fmt.Errorf("replace the TLS key: %w", err)
		}
	}
	_, err := d.As(n.Code, Admin).RotateKey(ctx, client.RotateKeyInput{Use: "seal"})
	return err
}

// renewTLSKey expects a restart at any moment, because the node may be replacing its old key by itself.
func (d *Cluster) renewTLSKey(ctx context.Context, n *Node) error {
	admin := d.As(n.Code, Admin)
	var before time.Time
	err := d.until(ctx, "an answer of the node", func() (_ bool, err error) {
		if before, err = tlsKeySince(ctx, admin); err == nil {
			_, err = admin.RotateKey(ctx, client.RotateKeyInput{Use: "tls"})
		}
		return err == nil, unlessRestarting(err)
	})
	if err != nil {
		return err
	}
	// A node that is stopped before it has stored the new key restarts once more afterwards.
	err = d.until(ctx, "the new key", func() (bool, error) {
		since, err := tlsKeySince(ctx, admin)
		return since.After(before), unlessRestarting(err)
	})
	if err != nil {
		return err
	}
	KeptConnections.CloseIdleConnections()
	if err := d.Processes[n.Code].Stop(); err != nil {
		return err
	}
	if err := d.Start(ctx, n); err != nil {
		return err
	}
	return d.settle(ctx)
}

func tlsKeySince(ctx context.Context, admin *client.Client) (time.Time, error) {
	membership, err := admin.Membership(ctx)
	for _, key := range membership.Keys {
		if key.Use == "tls" {
			return key.Since, nil
		}
	}
	return time.Time{}, err
}

func unlessRestarting(err error) error {
	_, unreachable := errors.AsType[*url.Error](err)
	if unreachable || client.IsStatus(err, http.StatusServiceUnavailable) {
		return nil
	}
	return err
}

// openSmallBalai admits all but the big balai, and gives each its staff and people.
func (d *Cluster) openSmallBalai(ctx context.Context, host *Node, officers []officer.Key) error {
	all, err := people()
	if err != nil {
		return err
	}
	open := func(code string) error {
		n := d.Node(code)
		if !d.withYear { // else it has been a member for a year
			if err := d.admitWithStaff(ctx, host, n, officers); err != nil {
				return fmt.Errorf("%s: %w", code, err)
			}
		}
		if err := d.furnish(ctx, n); err != nil {
			return err
		}
		return d.loadAt(ctx, n, all)
	}
	if err := poll.InParallel([]string{founder, neighbour}, open); err != nil {
		return err
	}
	if err := d.fillNursiahsFile(ctx); err != nil {
		return fmt.Errorf("%s: %w", nursiah, err)
	}
	if err := d.awaitEachOther(ctx, founder, neighbour); err != nil {
		return err
	}
	d.reach(twoBalai)
	if err := open("BTR"); err != nil {
		return err
	}
	return open(behindRouter)
}

func (d *Cluster) admitWithStaff(ctx context.Context, host, n *Node, officers []officer.Key) error {
	if n != host {
		if err := d.Admit(ctx, host, n, officers); err != nil {
			return err
		}
	}
	if n.clock == "" { // a node that lives in the past would make a backup at each leap of its clock
		if err := d.backUpEarly(ctx, n); err != nil {
			return err
		}
	}
	return d.CreateAllAccounts(ctx, n)
}

// awaitEachOther waits until balai can hand over, and each has the others in its directory.
func (d *Cluster) awaitEachOther(ctx context.Context, codes ...string) error {
	return poll.InParallel(codes, func(code string) error {
		return d.until(ctx, code+": "+d.T("direktori", "the directory"), func() (bool, error) {
			status, err := d.As(code, Admin).NodeStatus(ctx)
			if err != nil || !status.Ready || !status.Indexed {
				return false, err
			}
			listed, err := d.As(code, Head).Directory(ctx, client.DirectoryQuery{})
			described := slices.DeleteFunc(listed.Items, func(b client.ListedBalai) bool { return len(b.Profile.Clusters) == 0 || !b.Connected })
			return len(described) >= len(codes), err
		})
	})
}
