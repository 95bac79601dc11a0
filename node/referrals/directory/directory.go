package directory

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/referral"
	"serasi/node/platform/loop"
)

// ProfileRow is the row of Settings with this balai's own profile. The name is
// stored.
var ProfileRow = stored.Setting[Profile]{ID: caseload.ProfileRow}

// A Directory is what this node knows of all balai. All methods may be called concurrently;
// Run is called once.
type Directory struct {
	cfg    Config
	post   *peerqueue.Post
	edited chan struct{} // rings when the own profile has changed

	sources  []func(*Registers) error
	promises rowcache.Extracts[referral.Stored, bedPromise]
}

// Open returns the directory of this node. It starts nothing: see Run.
func Open(cfg Config) (*Directory, error) {
	if err := cfg.Check(); err != nil {
		return nil, err
	}
	cfg.Poll = cmp.Or(cfg.Poll, 15*time.Second)
	cfg.Names = cmp.Or(cfg.Names, new(Names))
	d := &Directory{cfg: cfg, edited: make(chan struct{}, 1)}
	d.post = cfg.Courier.Join("places", openSearches{d})
	peerqueue.Handle(d.post, kindPlace, peerqueue.Handler[message]{Receive: d.receive, Done: d.done})
	d.AddSource(d.fillSiteChecks)
	d.reloadNames()
	return d, nil
}

func (d *Directory) now() time.Time { return d.cfg.Clock().UTC().Round(0) }

// Run tells the others what this balai says of itself, keeps what they say, and
// follows the searches for a place, until ctx ends.
func (d *Directory) Run(ctx context.Context) {
	if err := d.ensureProfile(ctx); err != nil {
		d.cfg.Log.Warn("the profile could not be created", "err", err)
	}
	for turn := range d.cfg.News.Every(ctx, d.cfg.Poll, d.edited) {
		followed := d.FollowSearches(ctx)
		exchanged := d.Exchange(ctx)
		err := errors.Join(followed, exchanged)
		if err != nil && ctx.Err() == nil {
			d.cfg.Log.Warn("the directory could not be kept", "err", err)
		}
		turn.AgainIf(err != nil || d.cfg.Gossip() == nil)
	}
}

// Exchange does once what Run does again and again.
func (d *Directory) Exchange(ctx context.Context) error {
	gossip := d.cfg.Gossip()
	if gossip == nil {
		return nil
	}
	heard := gossip.Entries()
	own, err := d.ownProfile()
	if err != nil {
		return err
	}
	kept, err := d.storedEntries()
	if err != nil {
		return err
	}
	own.Began = d.ownBeginning(ctx, kept)
	if err := d.publish(gossip, heard, own); err != nil {
		return err
	}
	if err := d.keepZoneCorrections(ctx, heard); err != nil {
		return err
	}
	var newer []Entry
	for _, e := range heard {
		if have, ok := kept[e.Owner]; !ok || have.Version < e.Version {
			newer = append(newer, e)
		}
	}
	if len(newer) > 0 || !slices.Equal(d.cfg.Members(), d.cfg.Names.known().members) {
		defer d.reloadNames()
	}
	if len(newer) == 0 {
		return nil
	}
	return d.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		for _, e := range newer {
			if err := directoryTable.Put(tx, domain.NodeOwner, e.Owner, e); err != nil {
				return fmt.Errorf("keep the profile of %s: %w", e.Owner, err)
			}
		}
		return nil
	})
}

// ownBeginning repeats what this balai said last until the reports can tell, so that a restart takes nothing back.
func (d *Directory) ownBeginning(ctx context.Context, kept map[domain.BalaiCode]Entry) domain.Day {
	if d.cfg.FirstDayOfUse == nil {
		return ""
	}
	first, isKnown, err := d.cfg.FirstDayOfUse(ctx)
	if err != nil && ctx.Err() == nil {
		d.cfg.Log.Warn("a part of the own profile could not be read", "err", err)
	}
	if isKnown {
		return first
	}
	said, _ := d.profileOf(kept, d.cfg.Balai)
	return said.Began
}

// publish spreads this balai's profile if the others have another one.
func (d *Directory) publish(gossip Gossip, heard []Entry, own Profile) error {
	body, err := encodeEntry(own.published())
	if err != nil {
		return fmt.Errorf("encode the profile: %w", err)
	}
	for _, e := range heard {
		if e.Owner == d.cfg.Balai && bytes.Equal(e.Body, body) {
			return nil
		}
	}
	if err := gossip.Publish(body); err != nil {
		return fmt.Errorf("publish the profile: %w", err)
	}
	return nil
}

// Known returns the entries that were kept, for gossip to start with after a
// restart.
func (d *Directory) Known() ([]Entry, error) {
	kept, err := d.storedEntries()
	return slices.Collect(maps.Values(kept)), err
}

func (d *Directory) storedEntries() (kept map[domain.BalaiCode]Entry, err error) {
	kept = map[domain.BalaiCode]Entry{}
	err = d.cfg.ViewImpersonal(func(tx domain.Tx) error {
		entries, err := directoryTable.Rows(tx, domain.NodeOwner)
		for _, e := range entries {
			kept[e.Owner] = e
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read the directory: %w", err)
	}
	return kept, nil
}

// ownProfile returns the profile of this balai; its Version is 0 before somebody has
// filled it in.
func (d *Directory) ownProfile() (p Profile, err error) {
	err = d.cfg.Store.View(func(tx domain.Tx) (err error) {
		p, err = d.loadOwnProfile(tx, d.awaitedResidents)
		return err
	})
	p.Registers = d.ownRegisters()
	return p, err
}

func (d *Directory) loadOwnProfile(tx domain.Tx, readAwaited awaitedReader) (p Profile, err error) {
	if p, err = d.storedProfile(tx); err != nil {
		return p, err
	}
	p, _, err = d.withBeds(tx, p, readAwaited)
	return p, err
}

// Profile returns what this balai says of itself. The public pages show of it to anybody, for it names
// nobody; an account of the staff needs the right that its APIs name.
func (d *Directory) Profile(_ context.Context, by domain.Actor) (Profile, error) {
	if len(by.Roles) > 0 {
		if err := d.cfg.ViewImpersonal(func(tx domain.Tx) error { return d.cfg.Authorizer.Check(tx, by, domain.ReadStatus, nil) }); err != nil {
			return Profile{}, err
		}
	}
	return d.ownProfile()
}

// SetProfile replaces what this balai says of itself and was seen at version.
// The others hear of it by themselves. If the places changed they count as
// counted now, unless p says when. Where beds are registered, they give the places.
func (d *Directory) SetProfile(ctx context.Context, by domain.Actor, version uint64, p Profile) (Profile, error) {
	p.Code, p.Region, p.Areas = d.cfg.Balai, domain.RegionCode(p.Region), expandAreas(p.Areas)
	p.Registers = Registers{}
	if len(p.Areas) > maxAreas { // before each name is looked up
		var f domain.Checker
		f.Addf("areas", "has %d rows; at most %d are possible", len(p.Areas), maxAreas)
		return Profile{}, domain.JoinFieldErrors(f...)
	}
	for i, a := range p.Areas {
		p.Areas[i] = domain.RegionCode(a)
	}
	if err := domain.JoinFieldErrors(p.Check()...); err != nil {
		return Profile{}, err
	}
	readAwaited := d.awaitedBeforeUpdate()
	err := d.cfg.Write(ctx, by, domain.SetUp, "profile of the balai", func(tx *domain.GuardedTx) error {
		now, err := d.loadOwnProfile(tx, readAwaited)
		if err != nil {
			return err
		}
		if now.Version != version {
			return domain.Stale(now, p)
		}
		if p, _, err = d.withBeds(tx, p, readAwaited); err != nil {
			return err
		}
		if p.PlacesAt.IsZero() && slices.Equal(p.Places, now.Places) {
			p.PlacesAt = now.PlacesAt
		}
		if p.PlacesAt.IsZero() || p.PlacesAt.After(d.now()) {
			p.PlacesAt = d.now()
		}
		if p.Zone != "" && p.Zone != now.Zone {
			return domain.JoinFieldErrors(
				domain.FieldError{Field: "zone", Words: "is not changed with the profile; use serasi directory set --zone"},
			)
		}
		p.Sentra, p.Unlisted, p.Zone, p.OverruledZone = now.Sentra, now.Unlisted, now.Zone, now.OverruledZone
		p = p.withSentra().Renamed(now, d.now())
		p.Version, p.Updated = now.Version+1, d.now()
		return ProfileRow.Put(tx, p)
	})
	if err != nil {
		return Profile{}, err
	}
	d.profileChanged()
	p.Registers = d.ownRegisters()
	return p, nil
}

// profileChanged makes this node use its new profile at once, and tell the others.
func (d *Directory) profileChanged() {
	d.reloadNames()
	loop.Wake(d.edited)
}

// reloadNames keeps the names that it has if they cannot be read: a damaged profile must not stop the node.
func (d *Directory) reloadNames() {
	if err := d.loadNames(d.cfg.Members()); err != nil {
		d.cfg.Log.Warn("the names of the balai cannot be read", "err", err)
	}
}
