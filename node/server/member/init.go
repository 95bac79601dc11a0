package member

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/federation/link"
	"serasi/federation/rpc"
	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/loop"
	"serasi/node/referrals/handoff"
	"serasi/node/server/datadir"
	"serasi/replication"
	"serasi/replication/ledger"
)

// Founding describes the first node of a new federation.
type Founding struct {
	Code     string   // of the balai
	Zone     string   // WIB, WITA or WIT
	Officers [][]byte // public keys of the officers
	K        int      // officers who must sign
	Seats    int      // voters to grow to; 0 means 5

	OfficerNames []string // the signed names in the officers' .pub files; may be empty

	// FromBackup is for a balai whose federation is gone or never had a second member. The new federation
	// begins with the cases of its backup, and Code and Zone come from there. Package restore founds it.
	FromBackup bool

	// InPlace is for a node that was restored into the folder already, and has found no member with a ledger.
	InPlace bool
}

// Check reports what is wrong with f, and fills in the default of Seats.
func (f *Founding) Check() error {
	var faults []domain.FieldError
	blame := func(bad bool, field, words string) {
		if bad {
			faults = append(faults, domain.FieldError{Field: field, Words: words})
		}
	}
	if f.Seats == 0 {
		f.Seats = 5
	}
	if !f.FromBackup {
		blame(!ledger.NodeID(f.Code).Valid(), "code", "must be 3 to 8 capital letters and digits, a letter first")
		_, err := datadir.Zone(f.Zone)
		blame(err != nil, "zone", "must be WIB, WITA or WIT")
	}
	blame(len(f.Officers) == 0, "officer", "name at least one officer key")
	blame(f.K < 1 || f.K > len(f.Officers), "k", "must be at least 1 and at most the number of federation officers")
	blame(f.Seats%2 == 0 || f.Seats < 1 || f.Seats > 7, "seats", "must be 1, 3, 5 or 7")
	for _, o := range f.Officers {
		blame(len(o) != ed25519.PublicKeySize, "officer", "is not the public key of an officer")
	}
	return domain.JoinFieldErrors(faults...)
}

// SetupResult describes the node that a command has made.
type SetupResult struct {
	Code        string
	Federation  string // id, hex
	Fingerprint string // of what officers approve, to be read out on the telephone; joiners only
	FirstCode   string // one-time code that makes the first account
	Address     string // that other balai dial
	Way         string // Direct or Carried, as a member found it; empty if none could try

	Review [2]string // after a restore, one link for each of the two people who review access
}

// How a node is reached.
const (
	Direct  = "direct"
	Carried = "carried"
)

// NewIdentity draws the signing key, the TLS key and the raft id of a node.
func NewIdentity(code ledger.NodeID, zone, advertise string, now time.Time) (id datadir.Identity, err error) {
	id = datadir.Identity{
		Code:        code,
		Zone:        zone,
		Sign:        newSigningKey(),
		Incarnation: 1,
		Advertise:   advertise,
		Created:     now,
	}
	_, _ = rand.Read(id.Raft[:])
	id.TLS, err = newTLSKey(code)
	return id, err
}

func newSigningKey() []byte {
	seed := make([]byte, ed25519.SeedSize)
	_, _ = rand.Read(seed) // never fails since Go 1.24
	return seed
}

func newTLSKey(code ledger.NodeID) ([]byte, error) {
	key, err := link.NewIdentity(string(code), nil)
	if err != nil {
		return nil, fmt.Errorf("make the node's key: %w", err)
	}
	pem, err := key.Marshal()
	if err != nil {
		return nil, fmt.Errorf("write the node's key: %w", err)
	}
	return pem, nil
}

// Init makes the data folder of the first node of a new federation: its keys,
// the charter, the first lines of the ledger. The error is Conflict if the
// folder holds a node already.
func Init(ctx context.Context, cfg datadir.Config, founding Founding) (SetupResult, error) {
	if founding.InPlace {
		return datadir.Use(cfg, func(f *datadir.Folder) (SetupResult, error) { return foundRestored(ctx, f, founding) })
	}
	if err := errors.Join(cfg.Check(), founding.Check()); err != nil {
		return SetupResult{}, err
	}
	return create(ctx, cfg, founding.Code, founding.Zone, func(f *datadir.Folder, id *datadir.Identity) (SetupResult, error) {
		return SetupResult{}, foundLedger(ctx, f, id, founding)
	})
}

// Join makes the data folder of a node that was invited, and asks to be
// admitted. Run then waits for the officers; local work is possible meanwhile.
// Asking again with the same invitation goes on where it stopped.
func Join(ctx context.Context, cfg datadir.Config, zone, invitation string) (SetupResult, error) {
	inv, err := ParseInvitation(invitation)
	_, badZone := datadir.Zone(zone)
	if err := cmp.Or(err, badZone, cfg.Check()); err != nil {
		return SetupResult{}, err
	}
	return create(ctx, cfg, inv.Code, zone, func(f *datadir.Folder, id *datadir.Identity) (SetupResult, error) {
		return askToJoin(ctx, f, id, invitation, inv)
	})
}

// create makes a node in an empty folder. It stores the identity only after enter
// has brought it to a federation, so that the operator can repeat a failed attempt.
func create(
	ctx context.Context, cfg datadir.Config, code, zone string,
	enter func(*datadir.Folder, *datadir.Identity) (SetupResult, error),
) (_ SetupResult, err error) {
	f, err := datadir.Create(cfg)
	if err != nil {
		return SetupResult{}, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	id, err := NewIdentity(ledger.NodeID(code), zone, advertised(cfg), f.Clock().UTC())
	if err != nil {
		return SetupResult{}, err
	}
	made, err := enter(f, &id)
	if err != nil {
		return SetupResult{}, err
	}
	if err := f.CreateProfile(ctx, id, nil); err != nil {
		return SetupResult{}, err
	}
	if err := f.SaveIdentity(ctx, id); err != nil {
		return SetupResult{}, err
	}
	accounts, err := access.New(access.Config{Store: f.DB, Clock: f.Clock, Cost: cfg.Tuning.Password})
	if err != nil {
		return SetupResult{}, err
	}
	made.Code, made.Federation, made.Address = code, id.Federation.String(), cmp.Or(made.Address, id.Advertise)
	made.FirstCode, err = accounts.FirstCode(ctx)
	return made, err
}

// newEntry draws a sealing key and returns what the ledger will list of the node.
func newEntry(ctx context.Context, f *datadir.Folder, id datadir.Identity) (ledger.MemberIdentity, error) {
	seal, err := handoff.NewSealKey(ctx, f.DB, f.Clock())
	if err != nil {
		return ledger.MemberIdentity{}, err
	}
	return id.Entry(seal)
}

// foundLedger writes the charter of a new federation, with id as its first member.
func foundLedger(ctx context.Context, f *datadir.Folder, id *datadir.Identity, founding Founding) error {
	entry, err := newEntry(ctx, f, *id)
	if err != nil {
		return err
	}
	if err := f.SaveSetting(ctx, officerNamesRow, founding.OfficerNames); err != nil {
		return err
	}
	officers := slices.Clone(founding.Officers)
	slices.SortFunc(officers, bytes.Compare)
	charter := ledger.Charter{
		Minute:   f.Clock().Unix() / 60,
		K:        uint8(founding.K),
		Seats:    uint8(founding.Seats),
		Officers: slices.CompactFunc(officers, bytes.Equal),
		Founders: []ledger.MemberIdentity{entry},
	}
	_, _ = rand.Read(charter.Nonce[:])
	id.Federation = charter.Federation()
	body := &ledger.GenesisBody{Core: charter.Encode()}
	body.Sigs = append(body.Sigs, [ed25519.SignatureSize]byte(id.SignBytes(ledger.CharterBytes(body.Core))))
	genesis, err := id.SignCommand(ledger.Command{
		Version: f.Config.Tuning.LedgerVersion, Act: ledger.Genesis, Subject: ledger.FederationSubject(), Body: body,
	})
	if err != nil {
		return fmt.Errorf("sign the charter: %w", err)
	}
	if err := replication.Found(ledgerConfig(f, *id), genesis); err != nil {
		return fmt.Errorf("begin the ledger: %w", err)
	}
	id.Admitted = true
	return nil
}

// askToJoin files the request of an invited node, and has it dialled as a trial. It returns
// the fingerprint that the officers compare, and how the node is reached.
func askToJoin(
	ctx context.Context, f *datadir.Folder, id *datadir.Identity, invitation string, inv rpc.Invitation,
) (SetupResult, error) {
	if inv.StandIn != nil {
		return SetupResult{}, domain.Conflict.Because(
			"this invitation is for restoring %s, the only balai that the others can dial: use it with serasi restore", inv.Code)
	}
	id.Federation, id.Invitation = inv.Federation, invitation
	entry, err := newEntry(ctx, f, *id)
	if err != nil {
		return SetupResult{}, err
	}
	return fileRequest(ctx, f, id, inv, entry)
}

// fileRequest is askToJoin for a node that has its entry. It needs no store.
func fileRequest(
	ctx context.Context, f *datadir.Folder, id *datadir.Identity, inv rpc.Invitation, entry ledger.MemberIdentity,
) (SetupResult, error) {
	self, err := id.TLSKey()
	if err != nil {
		return SetupResult{}, err
	}
	newcomer := rpc.Newcomer{Self: self, Invitation: inv, Proxy: f.Config.Proxy(), Network: f.Config.Network()}
	if err := askPatiently(ctx, newcomer, joinEntry(inv, entry)); errors.Is(err, rpc.ErrSilent) {
		return SetupResult{}, errors.Join(unanswered(inv, err), err)
	} else if errors.Is(err, rpc.Forbidden) {
		return SetupResult{}, errors.Join(domain.Forbidden.Because(
			"the inviting balai refuses this invitation, which may be expired, used or withdrawn: ask for a new one"), err)
	} else if err != nil {
		return SetupResult{}, fromPeer(err)
	}
	made := SetupResult{Fingerprint: fingerprint(entry)}
	switch found, err := newcomer.Trial(ctx, f.Config.Listen, f.Config.RefuseDials); {
	case err != nil:
		f.Log.Info("how this node is reached is found out after its admission", "err", err)
	case found == "":
		made.Way, id.Closed = Carried, true
	default:
		made.Way, made.Address = Direct, found
	}
	return made, nil
}

// askPatiently repeats a request that the inviter could not decide in time. The ledger may have taken
// it all the same, and would then refuse the new keys of a second join: an invitation serves once.
func askPatiently(ctx context.Context, newcomer rpc.Newcomer, entry []byte) error {
	for left := 3; ; left-- {
		_, err := newcomer.Ask(ctx, entry)
		isUndecided := errors.Is(err, rpc.Unavailable) && !errors.Is(err, rpc.ErrSilent) && missingAtInviter(err) == ""
		if left == 0 || !isUndecided || !loop.Pause(ctx, time.Second, nil) {
			return err
		}
	}
}

// unanswered says whom a newcomer tried in vain, and what may help.
func unanswered(inv rpc.Invitation, cause error) error {
	var proxy *link.ProxyRefusal
	var refusal link.Refusal
	addrs := slices.Clone(inv.Endpoints)
	for _, c := range inv.Relays {
		addrs = append(addrs, c.Addr)
	}
	tried := strings.Join(addrs, ", ")
	switch {
	case errors.As(cause, &refusal):
		return domain.Unavailable.Because("the balai that relay for %s did not connect to it; try again, or ask for a new invitation", inv.Inviter)
	case errors.As(cause, &proxy):
		return domain.Unavailable.Because("the proxy %s refused to connect to %s (status %d); many allow port 443 only: ask for an invitation from a balai that listens there", proxy.Proxy, tried, proxy.Status)
	case hungAddress(cause) != "":
		return domain.Unavailable.Because("the port at %s is open, but the handshake hung. Try again. If it stays so, check at both routers that the MTU is at least 1280, and that no firewall inspects TLS",
			hungAddress(cause))
	case !slices.ContainsFunc(addrs, func(addr string) bool { return !health.IsPrivateAddress(addr) }):
		return domain.Unavailable.Because(
			"no node of the invitation answered at %s, a private address. Unless you share a network with %s, "+
				"ask them to set their outside address with serasi address, and to invite you again. "+
				"Otherwise: is it on, and does this network let that port out? If only 443 may go out, "+
				"ask for an invitation from a balai that listens there; for a proxy add --dial-proxy", tried, inv.Inviter)
	}
	return domain.Unavailable.Because("no node of the invitation answered at %s. Is it on, and does this network let that port out? If only 443 may go out, ask for an invitation from a balai that listens there; for a proxy add --dial-proxy", tried)
}

// fingerprint covers all keys and the address of a newcomer.
func fingerprint(entry ledger.MemberIdentity) string {
	return membership.Fingerprint(ledger.ContentOf(&ledger.ActivateBody{Entry: entry}))
}
