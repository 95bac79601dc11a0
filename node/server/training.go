package server

import (
	"context"
	"crypto/rand"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"sync"

	"serasi/node/domain"
	"serasi/node/office/training"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/web"
	"serasi/replication/ledger"
)

// practiceGround is a Node inside a Node. It belongs to no federation, listens on no port, and
// never gets Run, so it has no ledger and makes no alert or backup. Its root key is only in
// memory: somebody may type a real name by mistake, and a crash must leave nothing readable.
type practiceGround struct {
	web.Sessions // of the real node: whoever is signed in there may practise

	dir       string
	accounts  *access.Accounts
	closeNode func() error
	pages     *web.Site
	staff     training.Staff
	stop      context.CancelFunc
	running   sync.WaitGroup
}

func groundFolder(host datadir.Config) string { return filepath.Join(host.Dir, "training") }

func (n *Node) openTraining() error {
	n.training = training.New(n.folder.Guard(), func(ctx context.Context) (training.Ground, error) {
		return buildGround(ctx, n.folder, n.accounts.Sessions())
	})
	return os.RemoveAll(groundFolder(n.folder.Config)) // left by a crash
}

// runTraining ends the ground with the node: its open pages would keep the port from closing.
func (n *Node) runTraining(ctx context.Context) {
	<-ctx.Done()
	if err := n.training.Close(); err != nil {
		n.folder.Log.Error("the practice ground was not removed", "err", err)
	}
}

// groundConfig names each setting that the ground takes over. Any other could lead outside.
func groundConfig(host *datadir.Folder) datadir.Config {
	cfg := host.Config
	return datadir.Config{
		Dir:          groundFolder(cfg),
		Listen:       "127.0.0.1:0", // required, and never opened
		People:       "127.0.0.1:0",
		InsecureHTTP: cfg.InsecureHTTP,
		HSTS:         cfg.HSTS,
		UnitName:     cfg.UnitName,
		Clock:        cfg.Clock,
		Profile:      cfg.Profile,
		Version:      cfg.Version,
		Log:          host.Log.With("training", true),
		Tuning: datadir.Tuning{
			MinFree:        cfg.Tuning.MinFree,
			System:         cfg.Tuning.System,
			NoSecondFactor: true,
			LetAnybodyKey:  true,
			Password:       access.Cost{Time: 1, Memory: 8, Threads: 1},
		},
	}
}

func buildGround(ctx context.Context, host *datadir.Folder, sessions web.Sessions) (_ *practiceGround, err error) {
	g, cfg := &practiceGround{Sessions: &web.TrainingSessions{Sessions: sessions}}, groundConfig(host)
	keyFile := filepath.Join(cfg.Dir, "root.key")
	cfg.Key = "file:" + keyFile
	var n *Node
	if err = createGroundFolder(ctx, cfg, keyFile, host.Zone.String()); err == nil {
		n, err = open(cfg, g)
	}
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(cfg.Dir))
	}
	g.dir, g.accounts, g.closeNode = cfg.Dir, n.accounts, n.Close
	ctx, g.stop = context.WithCancel(ctx)
	indexErr := n.cases.Rebuild(ctx, nil)
	g.running.Go(func() { n.imports.Run(ctx) })
	g.staff, err = training.Populate(ctx, training.Services{
		Accounts: n.accounts,
		Cases:    n.cases,
		Partners: n.partners,
		Today:    domain.DayOf(host.Clock().In(host.Zone)),
	})
	if err := errors.Join(err, indexErr, os.Remove(keyFile)); err != nil {
		destroyErr := g.Destroy()
		return nil, errors.Join(err, destroyErr)
	}
	return g, nil
}

func createGroundFolder(ctx context.Context, cfg datadir.Config, keyFile, zone string) error {
	if err := os.RemoveAll(cfg.Dir); err != nil {
		return err
	}
	if err := os.Mkdir(cfg.Dir, 0o700); err != nil {
		return err
	}
	if err := datadir.NewRootKey(keyFile); err != nil {
		return err
	}
	f, err := datadir.Create(cfg)
	if err != nil {
		return err
	}
	id, err := member.NewIdentity(ledger.NodeID(training.Balai), zone, "", f.Clock().UTC())
	if err == nil {
		_, _ = rand.Read(id.Federation[:]) // no real balai takes what is signed for this one
		invented := directory.BalaiIdentity{Name: "Sentra Latihan", Region: "34.71"}
		err = f.CreateProfile(ctx, id, &invented)
	}
	if err == nil {
		err = f.SaveIdentity(ctx, id)
	}
	return errors.Join(err, f.Close())
}

func (g *practiceGround) Destroy() error {
	g.pages.Stop()
	g.stop()
	g.running.Wait()
	return errors.Join(g.closeNode(), os.RemoveAll(g.dir))
}

type traineeRoleKey struct{}

func (g *practiceGround) Serve(w http.ResponseWriter, r *http.Request, as domain.Role) {
	g.pages.Handler().ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), traineeRoleKey{}, as)))
}

// Session turns whoever has a real session into the invented colleague of the role they chose.
func (g *practiceGround) Session(ctx context.Context, cookie string) (domain.Actor, access.Session, error) {
	trainee, s, err := g.Sessions.Session(ctx, cookie)
	if err != nil || s.Locked || s.Enrol || s.PasswordExpired {
		return domain.Actor{}, s, err
	}
	role, _ := ctx.Value(traineeRoleKey{}).(domain.Role)
	by, err := g.accounts.Actor(g.staff[role].User, "web")
	by.StepUp, s.User, s.Name, s.Roles = trainee.StepUp, by.User, by.Name, by.Roles
	return by, s, err
}

// pageSessions are the sessions by which the pages of n know their visitors.
func (n *Node) pageSessions() web.Sessions {
	if n.ground != nil {
		return n.ground
	}
	return countedSessions{n.accounts.Sessions(), n.monitor.Meter}
}
