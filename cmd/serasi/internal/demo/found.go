package demo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/cluster/officer"
	"serasi/node/platform/recoverykey"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/server/settings"
)

// backUpEarly keeps a node from being seen without a backup, which would stay in its history as a fault.
func (d *Cluster) backUpEarly(ctx context.Context, n *Node) error {
	if d.program != nil {
		return nil
	}
	_, err := d.beginBackups(ctx, n)
	return err
}

// beginBackups gives a node its recovery key, which it leaves beside the folder. From then on other balai keep a copy.
func (d *Cluster) beginBackups(ctx context.Context, n *Node) (backup []byte, err error) {
	recovery, backup, err := d.FirstBackup(ctx, n)
	if err != nil {
		return nil, err
	}
	if err := d.typeKeyBack(ctx, n, recovery); err != nil {
		return nil, fmt.Errorf("type the recovery key back: %w", err)
	}
	return backup, files.Write(d.Folder(n.Code)+".recovery", []byte(recovery+"\n"), 0o600)
}

func (d *Cluster) FirstBackup(ctx context.Context, n *Node) (recovery string, backup []byte, err error) {
	if n.recipient, recovery, err = recoverykey.New(); err != nil {
		return "", nil, err
	}
	backup, err = d.backUp(ctx, n)
	return recovery, backup, err
}

func (d *Cluster) backUp(ctx context.Context, n *Node) (backup []byte, err error) {
	err = d.withSecondPerson(ctx, n, func() error {
		backup, err = client.ReadAll(d.As(n.Code, Admin).Backup(ctx, client.BackupInput{Recipient: n.recipient}))
		return err
	})
	return backup, err
}

// backUpAll leaves a backup with all its people beside the folder of each node.
func (d *Cluster) backUpAll(ctx context.Context) error {
	d.scene(d.State.Nodes[0].Code, Head, "%s",
		d.T("menyimpan cadangan terenkripsi pada dua balai lain: /titipan", "has two other balai keep an encrypted copy: /titipan"))
	return poll.InParallel(d.State.Nodes, func(n *Node) error {
		backup, err := d.finishBackups(ctx, n)
		if err != nil {
			return fmt.Errorf("%s: %w", n.Code, err)
		}
		return files.Write(d.Folder(n.Code)+".backup", backup, 0o600)
	})
}

// finishBackups also has the head confirm a recovery key that was given before there was a head.
func (d *Cluster) finishBackups(ctx context.Context, n *Node) (backup []byte, err error) {
	if n.recipient == "" {
		return d.beginBackups(ctx, n)
	}
	if err := d.confirmAsHead(ctx, n); err != nil {
		return nil, err
	}
	return d.backUp(ctx, n)
}

// withSecondPerson does what an admin IT may not do alone: the head confirms it.
func (d *Cluster) withSecondPerson(ctx context.Context, n *Node, do func() error) error {
	if err := do(); !client.IsStatus(err, http.StatusForbidden) {
		return err
	}
	if err := d.confirmAsHead(ctx, n); err != nil {
		return err
	}
	return do()
}

// confirmAsHead confirms all that waits for a second person.
func (d *Cluster) confirmAsHead(ctx context.Context, n *Node) error {
	c := d.As(n.Code, Head)
	all, err := c.ListSeconds(ctx)
	for _, s := range all.Items {
		if err == nil && s.Confirmed.IsZero() {
			_, err = c.ConfirmSecond(ctx, s.ID)
		}
	}
	return err
}

// longAgo is before everything that the diary tells.
const longAgo = 80 * 24 * time.Hour

// NewOfficers makes three keys and writes them into the folder. Locking a key is slow on
// purpose, so it happens in the background; kept waits for it.
func (d *Cluster) NewOfficers() (keys []officer.Key, kept func() error, err error) {
	for range 3 {
		key, err := officer.NewKey()
		if err != nil {
			return nil, nil, err
		}
		keys = append(keys, key)
	}
	done := make(chan error, 1)
	go func() {
		var all []error
		for i, key := range keys {
			locked, err := key.Lock([]byte(d.State.Password))
			if err == nil {
				err = files.Write(filepath.Join(d.Dir, fmt.Sprintf("officer-%d", i+1)), locked, 0o600)
			}
			all = append(all, err)
		}
		done <- errors.Join(all...)
	}()
	return keys, func() error { return <-done }, nil
}

// Prepare writes the settings of a node and returns them for package server.
func (d *Cluster) Prepare(n *Node) (datadir.Config, error) {
	var c nodeconfig.Settings
	c.Settings = settings.Defaults()
	c.Listen, c.People, c.Key, c.Profile = n.Listen, n.People, "file:"+d.Folder(n.Code)+".key", cmp.Or(d.Profile, "lan")
	c.Public = d.publicAddress(n)
	d.useGateway(n, &c.Settings)
	c.InsecureHTTP, c.Rehearsal, c.Peers = true, !d.Production, n.Peers
	c.RefuseDials, c.Carry = n.Closed, !n.NoRelay
	if err := os.MkdirAll(d.Folder(n.Code), 0o700); err != nil {
		return datadir.Config{}, err
	}
	if err := datadir.NewRootKey(d.Folder(n.Code) + ".key"); err != nil {
		return datadir.Config{}, err
	}
	here := *d.App
	here.Dir = d.Folder(n.Code)
	cfg, err := c.NodeConfig(&here)
	if err != nil {
		return cfg, err
	}
	return cfg, c.Save(here.Dir)
}

// StartWithAdmin starts a node and makes its first account with the console's code.
func (d *Cluster) StartWithAdmin(ctx context.Context, n *Node, made member.SetupResult) error {
	d.mu.Lock()
	n.Tokens, n.Users = map[string]string{}, map[string]string{}
	d.mu.Unlock()
	if err := d.giveAPast(n); err != nil {
		return err
	}
	if err := d.Start(ctx, n); err != nil {
		return err
	}
	in := client.ClaimFirstInput{Code: made.FirstCode, Login: "admin", Password: d.State.Password}
	u, err := d.As(n.Code, "").ClaimFirst(ctx, in)
	if err != nil {
		return fmt.Errorf("first account: %w", err)
	}
	return d.enrol(ctx, n, Admin, u.ID)
}

// enrol makes a token for the new account of a role, and remembers both.
func (d *Cluster) enrol(ctx context.Context, n *Node, role, user string) error {
	p := Accounts[slices.IndexFunc(Accounts, func(p Account) bool { return p.role == role })]
	in := client.CreateTokenInput{
		Login:    p.login,
		Password: d.State.Password,
		Label:    "demo",
		Scopes:   p.scopes,
		Days:     365,
	}
	t, err := d.As(n.Code, "").CreateToken(ctx, in)
	if err != nil {
		return fmt.Errorf("token of %s: %w", role, err)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	n.Users[role], n.Tokens[role] = user, t.Token
	return nil
}

// Admit takes one balai into the federation.
func (d *Cluster) Admit(ctx context.Context, host, n *Node, officers []officer.Key) error {
	made, err := d.AskToJoin(ctx, host, n)
	if err != nil {
		return err
	}
	if err := d.approveAll(ctx, host, n, made, officers); err != nil {
		return err
	}
	return d.StartWithAdmin(ctx, n, made)
}

func (d *Cluster) approveAll(ctx context.Context, host, n *Node, made member.SetupResult, officers []officer.Key) error {
	d.scene(n.Code, Admin,
		d.T("bergabung dengan undangan; kode verifikasi %.19s…", "joins by invitation; fingerprint %.19s…"), made.Fingerprint)
	for _, o := range officers {
		if err := d.Approve(ctx, d.As(host.Code, Admin), n, made, o); err != nil {
			return err
		}
	}
	d.scene(host.Code, d.T("admin pusat", "officers"),
		d.T("dua dari tiga admin pusat menyetujui %s", "two of three officers approve %s"), n.Code)
	return nil
}

// AskToJoin invites a balai, and makes its folder.
func (d *Cluster) AskToJoin(ctx context.Context, host, n *Node) (member.SetupResult, error) {
	inv, err := RetryUnavailable(ctx, func() (client.Invitation, error) {
		return d.As(host.Code, Admin).Invite(ctx, client.InviteInput{Code: n.Code, Hours: 24})
	})
	if err != nil {
		return member.SetupResult{}, err
	}
	cfg, err := d.Prepare(n)
	if err != nil {
		return member.SetupResult{}, err
	}
	cfg.Clock = n.clock
	var made member.SetupResult
	err = d.untilAvailable(ctx, n.Code+": "+d.T("permohonan bergabung", "the request to join"), func() (err error) {
		made, err = member.Join(ctx, cfg, n.Zone, inv.Text)
		return err
	})
	return made, err
}

func (d *Cluster) Approve(ctx context.Context, c *client.Client, n *Node, made member.SetupResult, o officer.Key) error {
	m, err := cli.Convert[membership.Motion](c.Motion(ctx, n.Code, client.MotionQuery{Act: "activate"}))
	if err != nil {
		return err
	}
	if m.Content != made.Fingerprint {
		return errors.New("the fingerprints differ")
	}
	sig, err := o.SignMotion(m)
	if err != nil {
		return err
	}
	_, err = RetryUnavailable(ctx, func() (client.Decision, error) { return c.ApproveMember(ctx, n.Code, client.Signature(sig)) })
	return err
}

// RetryUnavailable repeats a call while the federation is unavailable. The node answers a
// repetition of what it has done as a success.
func RetryUnavailable[T any](ctx context.Context, call func() (T, error)) (answer T, err error) {
	late := poll.Until(ctx, "an answer of the federation", func() (bool, error) {
		answer, err = call()
		return !client.IsStatus(err, http.StatusServiceUnavailable), nil
	})
	return answer, cmp.Or(late, err)
}

// CreateAllAccounts makes the accounts and tokens of all roles, side by side: each costs
// the node two hashes of a password. The head comes last: from then on some accounts
// take two people.
func (d *Cluster) CreateAllAccounts(ctx context.Context, n *Node) error {
	err := d.CreateAccounts(ctx, n, func(role string) bool { return role != Admin && role != Head })
	if err != nil {
		return err
	}
	if err := d.CreateAccounts(ctx, n, func(role string) bool { return role == Head }); err != nil {
		return err
	}
	if _, err := d.As(n.Code, Head).SetDuty(ctx, client.Duty{Users: []string{n.Users[Worker]}}); err != nil {
		return fmt.Errorf("%s: who is on duty: %w", n.Code, err)
	}
	return nil
}

// staffNames are invented. The accounts of a benchmark are called after their role.
var staffNames = map[string]map[string]string{
	"SRK": {
		"peksos": "Ratna Kusuma", "kepala": "Haryo Wibowo", "supervisor": "Maria Goreti", "loket": "Tuti Sundari",
		"ppdp": "Yusuf Rahman", "auditor": "Lina Marlina",
	},
	"MGL": {
		"peksos": "Endah Pratiwi", "kepala": "Agus Prasetyo", "supervisor": "Wahyu Nugraheni", "loket": "Rini Astuti",
		"ppdp": "Imam Fauzi", "auditor": "Hesti Utari",
	},
	"GWA": {
		"peksos": "Andi Tenri", "kepala": "Syamsul Bahri", "supervisor": "Nurhayati Amir", "loket": "Hasnah Rahim",
		"ppdp": "Ilham Mansur", "auditor": "Fatma Saleh",
	},
	"BTR": {
		"peksos": "Teguh Santoso", "kepala": "Nining Lestari", "supervisor": "Kuswanto Adi", "loket": "Eni Purwati",
		"ppdp": "Anang Setiadi", "auditor": "Titik Winarni",
	},
	"BKS": {
		"peksos": "Euis Komala", "kepala": "Binsar Siregar", "supervisor": "Dadang Hermawan", "loket": "Neneng Hasanah",
		"ppdp": "Rosa Manurung", "auditor": "Cecep Mulyadi",
	},
}

func (d *Cluster) CreateAccounts(ctx context.Context, n *Node, wanted func(role string) bool) error {
	return poll.InParallel(Accounts, func(p Account) error {
		if !wanted(p.role) {
			return nil
		}
		u, err := d.As(n.Code, Admin).CreateUser(ctx, client.NewUser{
			Login:    p.login,
			Name:     cmp.Or(staffNames[n.Code][p.login], p.role+" "+n.Code),
			Roles:    []string{p.role},
			Unit:     "rehabilitasi",
			Password: d.State.Password,
		})
		if err != nil {
			return fmt.Errorf("%s: account %s: %w", n.Code, p.login, err)
		}
		return d.enrol(ctx, n, p.role, u.ID)
	})
}

// writeTokens puts each token in a file of its own, for --token-file, and that
// of the admin IT where the other verbs look for one.
func (d *Cluster) writeTokens() error {
	for _, n := range d.State.Nodes {
		if err := os.MkdirAll(filepath.Join(d.Folder(n.Code), "tokens"), 0o700); err != nil {
			return err
		}
		for _, p := range Accounts {
			if err := files.Write(d.tokenPath(n.Code, p.file), []byte(n.Tokens[p.role]+"\n"), 0o600); err != nil {
				return err
			}
		}
		if err := files.Write(filepath.Join(d.Folder(n.Code), "token"), []byte(n.Tokens[Admin]+"\n"), 0o600); err != nil {
			return err
		}
	}
	return nil
}

// settle waits until all five are ready and see each other. A leader is not enough: a node in a
// copied folder refuses edits and handoffs until it has compared its cases with the ledger.
func (d *Cluster) settle(ctx context.Context) error {
	return d.until(ctx, d.T("kelima server siap", "the five nodes are ready"), func() (bool, error) {
		for _, n := range d.State.Nodes {
			c := d.As(n.Code, Admin)
			s, err := c.NodeStatus(ctx)
			if client.IsStatus(err, http.StatusUnauthorized) {
				return false, err
			}
			if err != nil || !s.Ready || !s.Indexed {
				return false, nil
			}
			if l, err := c.ListMembers(ctx); err != nil || len(l.Items) != len(d.State.Nodes) {
				return false, nil
			}
		}
		return true, nil
	})
}

// RelayedMembers waits until the first node lists each closed one with a relay, and
// returns all that it lists so.
func (d *Cluster) RelayedMembers(ctx context.Context) (carried []client.Member, err error) {
	err = d.until(ctx, d.T("perantara bagi balai di balik router", "a relay for each balai behind a router"), func() (bool, error) {
		all, err := d.As(d.State.Nodes[0].Code, Admin).ListMembers(ctx)
		carried = slices.DeleteFunc(all.Items, func(m client.Member) bool { return !m.Carried || len(m.Carriers) == 0 })
		return !slices.ContainsFunc(d.State.Nodes, func(n *Node) bool {
			return n.Closed && !slices.ContainsFunc(carried, func(m client.Member) bool { return m.Code == n.Code })
		}), err
	})
	return carried, err
}
