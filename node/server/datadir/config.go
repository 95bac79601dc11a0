package datadir

import (
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"serasi/federation"
	"serasi/federation/link"
	"serasi/node/cluster/alert"
	"serasi/node/cluster/upgrade"
	"serasi/node/domain"
	"serasi/node/domain/timezone"
	"serasi/node/platform/access"
	"serasi/node/platform/certs"
	"serasi/node/platform/telemetry"
	"serasi/node/platform/vault"
	"serasi/node/server/settings"
	"serasi/replication"
)

// Config says how one node runs. What belongs to the balai for ever (its code, its
// keys, its zone) is not here but in its Identity.
type Config struct {
	Dir string // data folder, 0700
	Key string // root key: "file:PATH" (development), "passphrase", "systemd:NAME"
	// Ask is called for the passphrase if Key is "passphrase".
	Ask func() ([]byte, error)
	// KeyUnprotected reports whether systemd keeps the root key with neither a chip nor a passphrase, although the admin
	// has not chosen that. It may be nil.
	KeyUnprotected func() bool
	// NightChoice returns when root has chosen to install releases with nobody present, or false. It may be nil.
	NightChoice func() (upgrade.NightChoice, bool)

	Listen    string // host:port between balai
	Advertise string // host:port that other balai dial; empty means Listen, and this machine if that is every address
	Peers     string // file of lines "CODE host:port": dial these peers elsewhere; empty for none
	Clock     string // file with a duration, re-read while running, added to the wall clock; empty for none

	FixedAddress bool // the admin declares that the advertised IP address never changes

	DialProxy   string // URL of a web proxy through which other balai, webhooks, ACME and calls are dialled; empty: HTTPS_PROXY, if any
	RefuseDials bool   // hang up on whoever dials Listen, as a router does that lets nothing in
	NoCarry     bool   // pass nothing on between other balai
	CarryPerDay uint64 // bytes that are passed on for the calls of one balai in a day; 0: the default
	NoCases     bool   // this member only carries and votes

	People       string // host:port of the people's port
	Certificate  string // PEM files for the people's port; empty: a local one is made
	CertKey      string
	InsecureHTTP bool // plain HTTP; only on a loopback address
	HSTS         bool // browsers remember for a year that this host name has HTTPS only, on every port
	PasswordDays int  // after so many days staff must choose a new password; 0: never

	UnitName string // what Indonesian text calls a centre: balai (or empty), or sentra

	PeopleURL   string // what staff type, for links and the node's own certificate; empty: made from People
	PeopleProxy string // addresses or networks of proxies before People, with commas

	Public Public // the port for families and partners; zero: none

	Profile replication.Profile // replication.LAN or replication.WAN
	Version string              // of the program, for status and metrics
	Made    time.Time           // of the program's newest commit, by which a release is newer; zero: unknown
	Traces  string              // URL of an OpenTelemetry collector (OTLP over gRPC); empty: none
	Alerts  alert.Settings      // mails and calls about urgent work; zero: none

	TrustedAuthority string // PEM file of an office's own authority, for mail, calls, webhooks, traces and ACME; empty: none
	WebhookAllow     string // addresses of the own network, each with its port, that a webhook may go to; with commas

	BackupCopy string // folder on another disk, to which the daily backups are copied; empty: none

	// Settings are the operator's settings by their names in the settings file. The node only saves them, so
	// that a restore can return them. Nil leaves the saved ones alone.
	Settings map[string]string

	Log *slog.Logger // nil: discard
	// Point is called at each named point where a crash leaves a different state on
	// disk. Tests stop the node there; nil otherwise.
	Point func(name string)

	Tuning Tuning
}

// Tuning holds figures whose defaults suit a real balai; tests and benchmarks set
// others. A zero field means the default.
type Tuning struct {
	Raft           replication.Timing
	Budget         replication.Budget
	PromoteAfter   time.Duration // how long a newcomer must be steady before it may vote
	SwapAfter      time.Duration // how long a voter may be away before its seat moves
	SnapshotAfter  uint64        // log entries between snapshots
	TrailingLogs   uint64        // log entries kept behind a snapshot
	WALSegment     int           // bytes of one log segment
	Password       access.Cost   // of one password hash
	MinFree        uint64        // bytes of free disk below which nothing is written; 0: the default
	GossipInterval time.Duration
	Gossip         *federation.Timing // nil: as the profile or GossipInterval says
	Patience       time.Duration      // longest wait before the node reports a fault; 0: as each check says
	RetryAtMost    time.Duration      // longest wait between two tries to send a command or to fetch a file
	AlertEvery     time.Duration      // between two looks for urgent work
	KeepEvery      time.Duration      // between two batches for the backup peers; negative: the node neither keeps nor is kept
	AnswerIn       time.Duration      // default time to answer an offer
	ArriveIn       time.Duration      // default time from acceptance to receipt
	NoSecondFactor bool               // nobody must have one to use the pages, unless the balai says so
	LetAnybodyKey  bool               // allow a root key in a plain file without a warning
	Silence        time.Duration      // how long a balai may be silent before the node reports it; 0: as the profile says
	Behind         uint64             // ledger entries that may be missing before the node reports it; 0: the default
	LedgerVersion  uint16             // with which a new federation begins; 0: ledger.Initial
	HidesLeaseFlag bool               // gossip does not say that the node renews its lease, so the others take it for release 1.1
	HidesHoldFlag  bool               // likewise, that it keeps the holds on erasure of other balai
	UpgradePace    upgrade.Pace       // the waits of an unattended upgrade
	System         System
	Network        link.Network // on which the node dials and listens

	ClockOffset func() time.Duration // in place of the file Config.Clock, which is slow to read
}

// Check returns all that is wrong with c, so that wrong settings cost one
// restart and not five. The error is Invalid, and names each field as the
// settings do.
func (c Config) Check() error {
	var faults []domain.FieldError
	fault := func(field, format string, args ...any) {
		faults = append(faults, domain.FieldError{Field: field, Words: fmt.Sprintf(format, args...)})
	}
	if c.Dir == "" {
		fault("dir", "is missing")
	}
	if _, err := KeySource(c); err != nil {
		fault("key", "%v", err)
	}
	for _, at := range []struct{ name, addr string }{{"listen", c.Listen}, {"people", c.People}} {
		_, port, err := net.SplitHostPort(at.addr)
		if err == nil {
			_, err = net.LookupPort("tcp", port)
		}
		if err != nil {
			fault(at.name, "%q is not host:port", at.addr)
		}
	}
	if c.Advertise != "" {
		if err := link.CheckAddr(c.Advertise); err != nil {
			fault("advertise", "%v, and other balai cannot dial it", err)
		}
	}
	if _, err := link.ParseProxy(c.DialProxy); err != nil && c.DialProxy != "" {
		fault("dial-proxy", "must be http://[user:password@]host:port")
	}
	if _, ok := c.AllowedWebhooks(); !ok {
		fault("webhook-allow", "must list addresses with their ports, such as 10.0.0.5:8443; names and networks are not possible")
	}
	if (c.Certificate == "") != (c.CertKey == "") {
		fault("certificate", "goes together with the certificate's other half")
	}
	if c.InsecureHTTP && !IsLoopback(c.People) {
		fault("insecure-http", "is only for a loopback address, and people is %q", c.People)
	}
	if c.BackupCopy != "" && !filepath.IsAbs(c.BackupCopy) {
		fault("backup-copy", "must be a full path, such as /mnt/cadangan")
	}
	if c.Version == "" {
		fault("version", "is missing")
	}
	if telemetry.Check(c.Traces) != nil {
		fault("traces", "must be https://host:port; plain http is only for this machine")
	}
	if c.Profile != replication.LAN && c.Profile != replication.WAN {
		fault("profile", "must be lan or wan")
	}
	faults = append(faults, c.staffProxyFaults()...)
	faults = append(faults, c.publicFaults()...)
	return domain.JoinFieldErrors(append(faults, c.Alerts.FieldErrors()...)...)
}

// IsRehearsal reports whether the node is for practice: only then may its root key lie in a plain file.
func (c Config) IsRehearsal() bool { return c.Tuning.LetAnybodyKey }

// IsDemo reports whether all the node's data is invented. A node for real cases never is one, whatever its folder holds.
func (c Config) IsDemo() bool {
	_, err := os.Stat(filepath.Join(c.Dir, settings.DemoMarker))
	return err == nil && c.IsRehearsal()
}

// Roots returns whom the node trusts when it dials a server of others.
func (c Config) Roots() (*x509.CertPool, error) { return certs.Roots(c.TrustedAuthority) }

// IsLoopback reports whether host:port is an address that only this machine reaches.
func IsLoopback(addr string) bool {
	host, _, err := net.SplitHostPort(addr)
	if err != nil {
		return false
	}
	ip := net.ParseIP(host)
	return host == "localhost" || ip != nil && ip.IsLoopback()
}

// KeySource returns where the root key comes from.
func KeySource(c Config) (vault.Source, error) {
	kind, rest, _ := strings.Cut(c.Key, ":")
	switch {
	case kind == vault.KindFile && rest != "":
		return vault.File(rest), nil
	case kind == vault.KindSystemd && rest != "":
		return vault.Credential(rest), nil
	case kind == vault.KindPassphrase && rest == "" && c.Ask != nil:
		return vault.Passphrase(filepath.Join(c.Dir, "kek", "salt"), c.Ask), nil
	case kind == vault.KindPassphrase:
		return nil, errors.New("nobody can be asked for the passphrase")
	default:
		return nil, errors.New(`must be "file:PATH", "passphrase" or "systemd:NAME"`)
	}
}

// clock returns the wall clock of the node, moved by ClockOffset.
func (c Config) clock() func() time.Time {
	if c.Clock == "" && c.Tuning.ClockOffset == nil {
		return time.Now
	}
	return func() time.Time { return time.Now().Add(ClockOffset(c)).Round(0) }
}

// ClockOffset reads the file c.Clock anew, because tests and rehearsals change it
// while the node runs. Without a readable file the offset is zero.
func ClockOffset(c Config) time.Duration {
	if c.Tuning.ClockOffset != nil {
		return c.Tuning.ClockOffset()
	}
	b, err := os.ReadFile(c.Clock)
	if err != nil {
		return 0
	}
	text := strings.TrimSpace(string(b))
	if d, err := time.ParseDuration(text); err == nil {
		return d
	}
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return 0
	}
	return time.Duration(n) * time.Second
}

// Zone returns the time zone of a balai by its Indonesian name.
func Zone(name string) (*time.Location, error) {
	if !timezone.IsKnown(name) {
		return nil, domain.JoinFieldErrors(domain.FieldError{Field: "zone", Words: "must be WIB, WITA or WIT"})
	}
	return timezone.Named(name), nil
}
