package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/cluster/officer"
	"serasi/node/server/member"
)

// A finding is one line of a measurement of whole nodes.
type finding struct {
	Name string  `json:"name"`
	N    float64 `json:"value"`
	Unit string  `json:"unit"`
	Note string  `json:"note,omitempty"`
}

// Fleet is a federation of n nodes in processes of their own, with nobody in
// it, in a folder that is removed afterwards.
type Fleet struct {
	*demo.Cluster
	officer  officer.Key   // who alone decides
	Seats    int           // voters at most
	founding time.Duration // from the first node's charter to the last one's approval
	news     func(finding) // called with each figure as soon as it is measured
	warn     func(error)   // called if a figure cannot be measured here
}

// note collects figures and prints them at once: the rest may take long.
func (f *Fleet) note(all *[]finding, more ...finding) {
	for _, one := range more {
		f.news(one)
	}
	*all = append(*all, more...)
}

// patience is how long a fleet may take for what it does in seconds on a good
// machine and a good line.
const patience = 10 * time.Minute

// withFleet founds a fleet, measures it, and removes it. Its nodes rehearse: a newcomer
// votes after two seconds and not after ten minutes.
func (a Commands) withFleet(ctx context.Context, in string, n int, profile string, measure func(*Fleet) ([]finding, error)) ([]finding, error) {
	return a.withSeats(ctx, in, n, 5, profile, measure)
}

// withSeats is withFleet for a federation with that many seats.
func (a Commands) withSeats(
	ctx context.Context, in string, n, seats int, profile string, measure func(*Fleet) ([]finding, error),
) (_ []finding, err error) {
	if in, err = filepath.Abs(in); err != nil { // each node has a working folder of its own
		return nil, err
	}
	dir, err := os.MkdirTemp(in, "serasi-bench-")
	if err != nil {
		return nil, err
	}
	f := a.newFleet(dir, profile)
	f.Seats = seats
	f.State = &demo.State{Password: demo.NewPassword(), Cases: map[string]string{}}
	for i := range n {
		f.State.Nodes = append(f.State.Nodes, &demo.Node{Code: fleetCode(i), Zone: "WIB"})
	}
	defer func() {
		children := slices.Collect(maps.Values(f.Processes))
		failed := err != nil && ctx.Err() == nil
		err = errors.Join(err, f.StopAll())
		for _, c := range children {
			if failed && (c.Err != nil || len(children) == 1) { // its log goes with the folder
				a.Tell("%v", c.ExitReport())
			}
		}
		err = errors.Join(err, os.RemoveAll(dir))
	}()
	if err = f.ChoosePorts(); err != nil {
		return nil, err
	}
	a.Tell(a.T("menyiapkan %d server di %s", "setting up %d nodes in %s"), n, dir)
	began := time.Now()
	if err = f.federate(ctx); err != nil {
		return nil, err
	}
	f.founding = time.Since(began)
	if err = f.WaitForVoters(ctx); err != nil {
		return nil, err
	}
	return measure(f)
}

func (a Commands) newFleet(dir, profile string) *Fleet {
	quiet := *a.App
	quiet.Stderr = io.Discard
	f := &Fleet{
		Cluster: &demo.Cluster{App: &quiet, Dir: dir, Profile: profile, Processes: map[string]*demo.Process{}},
		news:    func(n finding) { a.Tell("%s: %.2f %s", n.Name, n.N, n.Unit) },
		warn:    func(err error) { a.Tell("%v", err) },
	}
	if a.program != "" {
		f.UseProgram(func(string) string { return a.program })
	}
	return f
}

func fleetCode(i int) string { return fmt.Sprintf("N%02d", i+1) }

// federate founds the federation, and has everyone join through the first.
func (f *Fleet) federate(ctx context.Context) error {
	officers, kept, err := f.NewOfficers()
	if err == nil {
		err = kept()
	}
	if err != nil {
		return err
	}
	first := f.State.Nodes[0]
	f.officer = officers[0]
	cfg, err := f.Prepare(first)
	if err != nil {
		return err
	}
	made, err := member.Init(ctx, cfg, member.Founding{
		Code:     first.Code,
		Zone:     first.Zone,
		K:        1,
		Seats:    f.Seats,
		Officers: [][]byte{officers[0].Public()},
	})
	if err != nil {
		return err
	}
	if err := f.StartWithAdmin(ctx, first, made); err != nil {
		return err
	}
	if err := f.WaiveSecondFactor(ctx, first); err != nil {
		return err
	}
	for _, n := range f.State.Nodes[1:] {
		if err := f.Admit(ctx, first, n, officers[:1]); err != nil {
			return fmt.Errorf("%s: %w", n.Code, err)
		}
		if err := f.WaiveSecondFactor(ctx, n); err != nil {
			return fmt.Errorf("%s: %w", n.Code, err)
		}
	}
	return nil
}

// WaiveSecondFactor lets the accounts of a node work without a second factor when it no
// longer rehearses: nobody is there to read codes.
func (f *Fleet) WaiveSecondFactor(ctx context.Context, n *demo.Node) error {
	c := f.As(n.Code, "")
	scopes := []string{"read", "node", "stepup"}
	t, err := c.CreateToken(ctx, client.CreateTokenInput{
		Login:    "admin",
		Password: f.State.Password,
		Label:    "bench",
		Scopes:   scopes,
	})
	if err != nil {
		return err
	}
	c.Token = t.Token
	return c.SetFactorPolicy(ctx, client.FactorPolicy{Roles: []string{}})
}

// WaitForVoters waits until all seats are taken, and every node follows a leader.
func (f *Fleet) WaitForVoters(ctx context.Context) error {
	voters := min(len(f.State.Nodes)-(1-len(f.State.Nodes)%2), f.Seats)
	return poll.Within(ctx, patience, fmt.Sprintf("%d voters", voters), func() (bool, error) {
		for _, n := range f.State.Nodes {
			s, err := f.status(ctx, n.Code)
			if err != nil || s.Raft.Leader == "" || s.Raft.Voters < voters || s.Raft.Reachable < voters {
				return false, nil //nolint:nilerr // it is asked again
			}
		}
		return true, nil
	})
}

func (f *Fleet) status(ctx context.Context, code string) (client.Status, error) {
	ctx, cancel := context.WithTimeout(ctx, max(5*time.Second, time.Duration(len(f.State.Nodes))*time.Second/3))
	defer cancel()
	return f.As(code, demo.Admin).NodeStatus(ctx)
}

// leader returns the node that reports itself as the leader.
func (f *Fleet) leader(ctx context.Context) (string, error) {
	for _, n := range f.State.Nodes {
		if s, err := f.status(ctx, n.Code); err == nil && s.Raft.Role == "leader" {
			return n.Code, nil
		}
	}
	return "", errors.New("no node leads")
}

// Scrape reads the metrics of a node: name and labels as they are written, and
// the value.
func (f *Fleet) Scrape(ctx context.Context, code string) (map[string]float64, error) {
	// An admin's token would do, but doctor objects to one that reads the metrics often.
	token, err := os.ReadFile(filepath.Join(f.Folder(code), "status.token"))
	if err != nil {
		return nil, err
	}
	c := f.Session(code, "")
	c.Token = strings.TrimSpace(string(token))
	text, err := client.ReadAll(c.Metrics(ctx))
	out := map[string]float64{}
	for line := range strings.Lines(string(text)) {
		space := strings.LastIndexByte(line, ' ')
		if x, err := strconv.ParseFloat(strings.TrimSpace(line[space+1:]), 64); err == nil && space > 0 && line[0] != '#' {
			out[line[:space]] = x
		}
	}
	if err == nil && len(out) == 0 {
		err = fmt.Errorf("%s shows no metrics", code)
	}
	return out, err
}

// residentMemory is the memory of a process that is in RAM now, in bytes. Pages of
// files are the program itself and the recently read parts of the database; the
// system takes them back whenever it needs room.
type residentMemory struct{ own, files uint64 }

func resident(c *demo.Process) (w residentMemory, err error) {
	b, err := os.ReadFile(filepath.Join("/proc", strconv.Itoa(c.Cmd.Process.Pid), "status"))
	if err != nil {
		return w, err
	}
	for line := range strings.Lines(string(b)) {
		name, rest, _ := strings.Cut(line, ":")
		to := map[string]*uint64{"RssAnon": &w.own, "RssFile": &w.files}[name]
		if to == nil {
			continue
		}
		kib, err := strconv.ParseUint(strings.TrimSuffix(strings.TrimSpace(rest), " kB"), 10, 64)
		if err != nil {
			return w, err
		}
		*to = kib << 10
	}
	if w.own == 0 {
		return w, errors.New("the system does not tell the memory of a process")
	}
	return w, nil
}

// checkProfile refuses a --profile that nodes do not have.
func (a Commands) checkProfile(profile string) error {
	if profile != "lan" && profile != "wan" {
		return exit.Usagef("--profile", "%s", a.T("harus lan atau wan", "must be lan or wan"))
	}
	return nil
}

// benchFleet is a verb that measures a fleet.
func (a Commands) benchFleet(cmd *cobra.Command, in *string, do func(ctx context.Context) ([]finding, error)) *cobra.Command {
	cmd.Args = cobra.NoArgs
	cmd.Flags().StringVar(in, "in", os.TempDir(), a.T("disk yang diukur", "folder on the disk to measure"))
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if f, err := os.Stat(*in); err != nil || !f.IsDir() {
			return exit.Usagef("--in", "%s: %s", *in, a.T("bukan folder", "is not a folder"))
		}
		all, err := do(cmd.Context())
		if err != nil {
			return err
		}
		var rows [][]string
		for _, f := range all {
			rows = append(rows, []string{f.Name, strconv.FormatFloat(f.N, 'f', 2, 64), f.Unit, f.Note})
		}
		columns := a.Columns("ANGKA|NILAI|SATUAN|CATATAN", "FIGURE|VALUE|UNIT|NOTE")
		return a.Show(map[string]any{"figures": all}, columns, rows)
	}
	return cmd
}
