package httpserver

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/certs"
	"serasi/node/platform/durable"
	"serasi/node/server/datadir"
)

const (
	// Programs trust peopleFile. It holds the authority, unless oldKeyFile is there: then the two are the
	// self-signed certificate of an earlier release.
	peopleFile = "people.crt"
	oldKeyFile = "people.key"

	certificateMost = 825 * 24 * time.Hour // Apple's telephones and computers refuse a longer one
)

var authorityRow = stored.Setting[authorities]{ID: "authority"}

// authorities is one sealed row. So its keys lie under the root key, and come back with a restore.
type authorities struct {
	InForce certs.Pair `json:"inForce,omitzero"`
	Next    certs.Pair `json:"next,omitzero"`
	Server  certs.Pair `json:"server,omitzero"`
}

// Certificates choose what the staff's port shows: the files of the settings, else a self-signed
// certificate that somebody may trust, else a short one from the balai's authority. What is trusted
// stays until the operator changes over. With plain HTTP they are never opened, and show nothing.
type Certificates struct {
	folder   *datadir.Folder
	announce func(*tls.Certificate) error // before it is shown
	shown    atomic.Pointer[tls.Certificate]
	proxies  proxyChecks

	filesFail atomic.Bool // the files of the settings were unusable at the last look

	switching sync.RWMutex // no handshake gets the old certificate once the new one is announced

	mu            sync.Mutex // guards what follows
	files         *pemFiles
	old           *tls.Certificate // self-signed; nil once the operator has changed over
	row           authorities
	inForce, next *certs.Authority
	server        *tls.Certificate
	unsaved       bool
	unreadable    error // why the stored row does not open; it is then not written over
}

// open reads what the folder holds, and makes what it lacks.
func (c *Certificates) open(announce func(*tls.Certificate) error) error {
	f := c.folder
	c.mu.Lock()
	c.announce = announce
	if old, err := tls.LoadX509KeyPair(c.path(peopleFile), c.path(oldKeyFile)); err == nil {
		c.old = &old
	}
	if c.unreadable = f.Setting(authorityRow, &c.row); c.unreadable != nil { // that must keep nobody from the cases
		f.Log.Error("the authority of the balai cannot be read; browsers will warn", "err", c.unreadable)
	}
	c.inForce, _ = certs.OpenAuthority(c.row.InForce) // each is nil if there is none
	c.next, _ = certs.OpenAuthority(c.row.Next)
	c.server, _ = c.row.Server.TLS()
	c.mu.Unlock()
	return c.Use(f.Config)
}

func (c *Certificates) path(name string) string { return filepath.Join(c.folder.Config.Dir, name) }

// Use takes the files that cfg names into use, or else the node's own certificate. With an error nothing changes.
func (c *Certificates) Use(cfg datadir.Config) error {
	files, err := readFiles(cfg.Certificate, cfg.CertKey)
	if err != nil {
		return fmt.Errorf("certificate of the people's port: %w", err)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.files = files
	if err := c.show(); err != nil {
		return fmt.Errorf("the node's own certificate for the people's port: %w", err)
	}
	if err := c.save(context.Background()); err != nil { // refresh tries again
		c.folder.Log.Error("the authority of the balai is not stored yet", "err", err)
	}
	return nil
}

// refresh reads files that have changed, and renews a certificate from the authority in time.
func (c *Certificates) refresh(ctx context.Context) (err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.announce == nil {
		return nil
	}
	if c.files != nil {
		err = c.files.reread()
		c.filesFail.Store(err != nil)
	}
	// A file that cannot be read leaves the earlier certificate, which is still shown and saved.
	showErr := c.show()
	saveErr := c.save(ctx)
	return errors.Join(err, showErr, saveErr)
}

// show puts the right certificate in force. Callers hold mu.
func (c *Certificates) show() error {
	cert, err := c.choose(c.folder.Clock())
	if err != nil || cert == c.shown.Load() {
		return err
	}
	if err := c.switchTo(cert); err != nil {
		return err
	}
	if cert != c.server || c.old != nil {
		return nil
	}
	return durable.WriteFile(c.path(peopleFile), []byte(c.inForce.Describe().PEM), 0o644)
}

func (c *Certificates) switchTo(cert *tls.Certificate) error {
	c.switching.Lock()
	defer c.switching.Unlock()
	if err := c.announce(cert); err != nil {
		return err
	}
	c.shown.Store(cert)
	return nil
}

func (c *Certificates) forHandshake(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	c.switching.RLock()
	defer c.switching.RUnlock()
	return c.shown.Load(), nil
}

func (c *Certificates) choose(now time.Time) (*tls.Certificate, error) {
	if c.files != nil {
		return c.files.cert, nil
	}
	if c.inForce == nil && c.next == nil {
		if err := c.prepare(now); err != nil {
			return nil, err
		}
	}
	if c.old != nil && now.Before(c.old.Leaf.NotAfter) { // after its end nobody trusts it
		return c.old, nil
	}
	if c.inForce == nil {
		c.promote()
	}
	if c.server == nil || !certs.Fresh(c.server.Leaf, now) {
		pair, err := c.inForce.Issue(now)
		if err != nil {
			return nil, err
		}
		if c.server, err = pair.TLS(); err != nil {
			return nil, err
		}
		c.row.Server, c.unsaved = pair, true
	}
	return c.server, nil
}

// prepare makes the next authority, for the names that the node has now.
func (c *Certificates) prepare(now time.Time) error {
	cfg := c.folder.Config
	addresses, err := machineAddresses(cfg)
	if err != nil {
		c.folder.Log.Warn("the interfaces cannot be listed; the authority covers the node's links, but no other address", "err", err)
	}
	hosts := slices.Concat(linkHosts(cfg), []string{listenHost(cfg)}, addresses)
	if name, err := os.Hostname(); err == nil {
		hosts = append(hosts, name)
	}
	pair, err := certs.NewAuthority(string(c.folder.ID.Code), hosts, now)
	if err != nil {
		return err
	}
	c.row.Next, c.unsaved = pair, true
	c.next, err = certs.OpenAuthority(pair)
	return err
}

// promote puts the next authority in force, and drops the key of the last.
func (c *Certificates) promote() {
	c.row, c.unsaved = authorities{InForce: c.row.Next}, true
	c.inForce, c.next, c.server = c.next, nil, nil
}

func (c *Certificates) save(ctx context.Context) error {
	if !c.unsaved || c.unreadable != nil {
		return nil
	}
	err := c.folder.SaveSetting(ctx, authorityRow, c.row)
	c.unsaved = err != nil
	return err
}

// State says what is in force and what staff should install. It holds nothing that a browser is not shown anyway.
func (c *Certificates) State() certs.StaffCertificate {
	c.mu.Lock()
	defer c.mu.Unlock()
	shown := c.shown.Load()
	if shown == nil {
		return certs.StaffCertificate{Source: certs.PlainHTTP}
	}
	s := certs.StaffCertificate{Source: certs.FromAuthority, Ends: shown.Leaf.NotAfter}
	switch {
	case c.files != nil:
		s.Source = certs.FromFiles
		return s
	case shown == c.old:
		s.Source = certs.SelfSigned
		s.Next = new(cmp.Or(c.next, c.inForce).Describe())
		return s
	case c.next != nil:
		s.Next = new(c.next.Describe())
	}
	s.Authority = new(c.inForce.Describe())
	return s
}

// Prepare makes a new authority for the names that the node has now. Staff can install it, and
// nothing else changes before ChangeOver. The error is Conflict if the node uses none.
func (c *Certificates) Prepare(ctx context.Context, by domain.Actor) (certs.StaffCertificate, error) {
	return c.change(ctx, by, "prepare authority", func() error { return c.prepare(c.folder.Clock()) })
}

// ChangeOver puts the prepared authority in force. Whoever has not installed it gets a warning
// from then on. The error is Conflict if none is prepared.
func (c *Certificates) ChangeOver(ctx context.Context, by domain.Actor) (certs.StaffCertificate, error) {
	return c.change(ctx, by, "change authority", func() error {
		if c.next == nil && c.old == nil {
			return domain.Conflict.Because("no new authority is prepared")
		}
		if err := os.Remove(c.path(oldKeyFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		if c.old, c.server = nil, nil; c.next != nil {
			c.promote()
		}
		return c.show()
	})
}

func (c *Certificates) change(ctx context.Context, by domain.Actor, what domain.Action, do func() error) (certs.StaffCertificate, error) {
	if err := c.folder.Allow(ctx, by, domain.ManageNode); err != nil {
		return certs.StaffCertificate{}, err
	}
	c.mu.Lock()
	var err error
	if c.announce == nil || c.files != nil {
		err = domain.Conflict.Because("the node has no authority of its own while the setting certificate or insecure-http is set")
	} else if err = do(); err == nil {
		c.unreadable = nil // the operator has asked for a new one
		// The change is made by now, so it is recorded even if it cannot be saved.
		saveErr := c.save(ctx)
		recordErr := c.folder.Record(ctx, by.Did(what, ""))
		err = errors.Join(saveErr, recordErr)
	}
	c.mu.Unlock()
	return c.State(), err
}

// addFacts says what the operator must know about the staff's certificate.
func (c *Certificates) addFacts(out *health.Machine, now time.Time) {
	s := c.State()
	if s.Source == certs.PlainHTTP {
		return
	}
	leaf := c.shown.Load().Leaf
	if s.Source != certs.FromAuthority {
		out.CertificateLeft, out.CertificateLife = domain.Left(now, leaf.NotAfter), lifeOf(leaf)
	}
	if s.Source == certs.SelfSigned {
		out.CertificateTooLong, out.CertificateEarly = lifeOf(leaf) > certificateMost, now.Before(leaf.NotBefore)
	}
	if newest := cmp.Or(s.Next, s.Authority); newest != nil {
		out.AuthorityLeft, out.AuthorityWaits = domain.Left(now, cmp.Or(s.Authority, s.Next).Ends), s.Next != nil
		out.Uncovered = uncovered(c.folder.Config, newest.Hosts)
		out.AuthorityWide = certs.OpenDomain(newest.Hosts)
	}
}

func lifeOf(c *x509.Certificate) time.Duration { return domain.Left(c.NotBefore, c.NotAfter) }
