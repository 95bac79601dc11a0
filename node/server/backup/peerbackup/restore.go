package peerbackup

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"serasi/node/cases/restorereview"
	"serasi/node/domain"
	"serasi/node/platform/store"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
)

// newerFile says how far the backup peers were: once new keys are admitted, those of a file get no answer.
const newerFile = "newer"

// Restoring says from what a node is to come back. It needs a file or an invitation. The invitation
// of an earlier try in the same folder counts too.
type Restoring struct {
	Recovery        string    // the recovery key
	Invitation      string    // with it the node draws new keys, and may fetch once the officers have admitted them
	File            io.Reader // a backup, or nil
	FileOnly        bool      // take the file although an invitation would get more
	UndoRevocations bool      // FileOnly, and no erasure, withdrawal or end of access since is ever repeated: a thief had the node
	From            string    // the backup peer whose copy is to count, if one is silent or the two differ
	AskBackupPeers  bool      // with an invitation: wait for the officers and look, even if the file knows no backup peer

	Waiting  func(fingerprint string) // told once the request is filed; may be nil
	Fetching func()                   // told once the officers have approved; may be nil
	Hindered func(error)              // told when the officers cannot approve for lack of a majority; may be nil
	// StandingIn is told who has dialled this machine, while it waits for members that it cannot dial; may be nil.
	StandingIn func(member.StandInState)
	// Awaiting is told whose answer the fetch still needs, whenever that changes, and for how much longer it waits; may be nil.
	Awaiting func(members []domain.BalaiCode, left time.Duration)

	// LeaveUnfinished is for a caller that has more to write, such as the settings, and then calls datadir.EndRestore.
	LeaveUnfinished bool
}

// Restored says from what a node came back.
type Restored struct {
	member.SetupResult
	Until   time.Time // the node knows nothing after that
	Sources []Source  // empty if it came from the file
	Lacking int       // documents that had not reached a backup peer, or that the file lacks
	Newer   time.Time // how far the backup peers are, if the node came from a file that is older
	Members int       // the other members that it knows
	Heard   bool      // a backup peer has told the erasures, withdrawals and ends of access; the first start repeats them

	// SetAside are the former data folders whose work is now listed for staff.
	SetAside []restorereview.FormerFolder

	// Lacks says which rows the node had lost when the file was made. The restored node lacks them too.
	Lacks *store.Damage

	// Of a node that came back with the keys of its file: the members refuse them, or none answered. A node
	// with void keys works alone until it rejoins with an invitation.
	KeysRefused, KeysUnconfirmed bool

	// Settings are those with which the lost node last ran: see datadir.Config.Settings.
	// It is nil if the copy is from a release that saved none.
	Settings map[string]string
}

// Restore builds a node in an empty folder from the newest state that there is. With an invitation
// it waits until the officers have admitted new keys, and fetches from the balai that keep its copy; a file
// is then needed only if they have none. Without one it is member.Restore, but asks the backup peers for the erasures,
// withdrawals and ended access since the file. What it has fetched outlives a failure, in datadir.RestoreFolder.
func Restore(ctx context.Context, cfg datadir.Config, r Restoring) (out Restored, err error) {
	if err := cfg.Check(); err != nil {
		return out, err
	}
	if err := datadir.BeginRestore(cfg.Dir); err != nil {
		return out, err
	}
	r.FileOnly = r.FileOnly || r.UndoRevocations
	out, err = restore(ctx, cfg, r)
	progress, _ := os.ReadDir(filepath.Join(cfg.Dir, datadir.RestoreFolder))
	onlyMarker := len(progress) == 1
	if err == nil && !r.LeaveUnfinished || err != nil && onlyMarker {
		endErr := datadir.EndRestore(cfg.Dir)
		err = errors.Join(err, endErr)
	}
	if err == nil && !r.LeaveUnfinished {
		_ = datadir.TakeInFormerFolders(cfg.Dir) // the health check former.outside names a folder that stays
	}
	return out, err
}

func restore(ctx context.Context, cfg datadir.Config, r Restoring) (out Restored, err error) {
	var a *application
	if r.Invitation == "" {
		a = latestApplication(cfg, r.Recovery)
	} else if a, err = applicationFor(cfg, r.Recovery, r.Invitation); err != nil {
		return out, err
	}
	switch {
	case r.File != nil:
		return fromFile(ctx, cfg, r, a)
	case a == nil:
		return out, domain.JoinFieldErrors(domain.FieldError{Field: "invitation", Words: "is missing"})
	}
	return fromBackupPeers(ctx, cfg, r, a, nil)
}

// fromFile restores a backup file, and fetches from the backup peers if a may get more there. a may be nil.
func fromFile(ctx context.Context, cfg datadir.Config, r Restoring, a *application) (out Restored, err error) {
	f, err := datadir.Restore(ctx, cfg, r.File, r.Recovery)
	if err != nil {
		return out, err
	}
	mayBeMore, err := out.examineFile(ctx, f, r.UndoRevocations)
	if a != nil && r.Invitation == "" && !a.Filed && !out.KeysRefused { // an earlier try that got nowhere
		a = nil
	}
	if a != nil && err == nil {
		err = a.CheckBalai(f.ID)
	}
	wantsMore := a != nil && !r.FileOnly && (mayBeMore || a.Filed || r.AskBackupPeers)
	fetches := wantsMore || a != nil && (a.ID.Admitted || a.StandsIn())
	if err == nil && !fetches {
		out.SetAside, err = f.ListSetAside(ctx, r.Recovery, !r.UndoRevocations)
	}
	switch {
	case err != nil:
	case a == nil:
		out.SetupResult, err = member.ComeBack(ctx, f)
	case fetches:
		if err = noteNewer(filepath.Join(cfg.Dir, datadir.RestoreFolder), out.Newer); err == nil {
			return fromBackupPeers(ctx, cfg, r, a, f)
		}
	default:
		out.KeysRefused, out.KeysUnconfirmed, out.Members = false, false, max(1, out.Members) // it knows the inviter
		out.SetupResult, err = a.comeBackPending(ctx, f, r)
	}
	return out, errors.Join(err, f.Close())
}

// examineFile fills in what a restored file tells, and reports whether the backup peers may have later work.
func (out *Restored) examineFile(ctx context.Context, f *datadir.Folder, undoRevocations bool) (mayBeMore bool, err error) {
	var was chain
	var restored store.Restored
	out.Settings, err = f.SavedSettings()
	if err := errors.Join(err, f.Setting(chainRow, &was), f.Setting(store.RestoredID, &restored)); err != nil {
		return false, err
	}
	out.Until, out.Lacking, out.Lacks = restored.Backup, f.MissingDocuments, f.DB.Damage()
	out.Members = len(slices.DeleteFunc(slices.Clone(f.ID.Introduced), func(p datadir.Peer) bool { return p.Code == string(f.ID.Code) }))
	if undoRevocations {
		return false, f.SaveSetting(ctx, saltRow, rand.Text())
	}
	answered, err := out.askWithFile(ctx, f, was)
	seenNewer := !out.Newer.IsZero() || !notedNewer(filepath.Join(f.Config.Dir, datadir.RestoreFolder)).IsZero()
	mayBeMore = seenNewer || !answered && was.Chain != 0 // revoked keys get no answer
	return mayBeMore || out.Lacks != nil, err
}

// askWithFile asks the members, with the keys of the file, how far they are beyond it and for the revocations since.
// That needs no officers.
func (out *Restored) askWithFile(ctx context.Context, f *datadir.Folder, was chain) (answered bool, _ error) {
	line, err := member.Call(f.Config, f.ID)
	if err != nil {
		return false, nil // a restore needs no line
	}
	defer line.Close() //nolint:errcheck // it has only asked
	holdings := survey(ctx, line, line.Members)
	if len(holdings) == 0 && len(line.Members) > 0 {
		out.KeysRefused = line.Refused()
		out.KeysUnconfirmed = !out.KeysRefused
	}
	return len(holdings) > 0, out.compareWith(ctx, line, holdings, f, was)
}

func (out *Restored) compareWith(
	ctx context.Context, line Line, holdings map[domain.BalaiCode]*holding, f *datadir.Folder, was chain,
) (err error) {
	out.Newer = newerThan(was, holdings, f)
	if err := noteIfBehind(ctx, f, was, holdings); err != nil {
		return err
	}
	out.Heard, err = hearBackupPeers(ctx, line, holdings, append(vouched(holdings, ""), f.ID.PublicKey()), f)
	return err
}

// newerThan returns how far the backup peers are beyond the chain of a restored folder, or zero.
func newerThan(was chain, holdings map[domain.BalaiCode]*holding, f *datadir.Folder) (newer time.Time) {
	if b := behindOf(f); b.IsOpen() {
		newer = b.Gap().To
	}
	keys := append(vouched(holdings, ""), f.ID.PublicKey())
	for _, h := range holdings {
		if l, err := genuineLink(h.Whole, f.ID.Balai(), keys); err == nil && !was.storeHolds(f, l.position()) && l.made().After(newer) {
			newer = l.made()
		}
	}
	return newer
}

// hearBackupPeers stores in a restored folder the revocations that it lacks. The node asks a backup peer again that fails now.
func hearBackupPeers(
	ctx context.Context, line Line, holdings map[domain.BalaiCode]*holding, keys []ed25519.PublicKey, f *datadir.Folder,
) (heard bool, err error) {
	list, err := openRevocationList(f, nil)
	if err != nil {
		return false, err
	}
	for code, h := range holdings {
		if _, err := genuineLink(h.Newest, f.ID.Balai(), keys); err != nil {
			continue
		}
		if _, known := list.beginning(h.Revocations.Sum); known {
			heard = true
		} else if lines, failed := askForRevocations(ctx, line, code, list.box, h.Revocations.Size); failed == nil {
			// A list that cannot be stored does not hold up those of the other balai.
			hearErr := list.hear(ctx, lines, source{})
			heard, err = true, errors.Join(err, hearErr)
		}
	}
	if heard && err == nil {
		err = noteRestoreHeard(ctx, f)
	}
	return heard, err
}

func noteNewer(dir string, until time.Time) error {
	if !until.After(notedNewer(dir)) {
		return nil
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	return writeSynced(filepath.Join(dir, newerFile), os.O_TRUNC, []byte(until.Format(time.RFC3339Nano)))
}

// notedNewer is zero if nothing newer than a file was seen.
func notedNewer(dir string) time.Time {
	text, _ := os.ReadFile(filepath.Join(dir, newerFile))
	until, _ := time.Parse(time.RFC3339Nano, string(text))
	return until
}

// fromBackupPeers closes file, which is nil or the folder as a file has filled it.
func fromBackupPeers(ctx context.Context, cfg datadir.Config, r Restoring, a *application, file *datadir.Folder) (out Restored, err error) {
	defer func() {
		if file != nil {
			err = errors.Join(err, file.Close())
		}
	}()
	dir := filepath.Join(cfg.Dir, datadir.RestoreFolder)
	line, err := a.Call(cfg)
	if err != nil {
		return out, err
	}
	defer func() { err = errors.Join(err, line.Close()) }()
	if err := a.admit(ctx, line, r); err != nil {
		return out, err
	}
	if r.Fetching != nil {
		r.Fetching()
	}
	f := &fetch{line: line, balai: a.ID.Balai(), chosen: domain.BalaiCode(r.From), rest: cmp.Or(max(cfg.Tuning.GossipInterval, 0), 5*time.Second)}
	f.awaiting = r.Awaiting
	if f.shelf, err = openShelf(dir); err != nil {
		return out, err
	}
	if r.FileOnly && file != nil { // it goes on with the keys that the officers have admitted
		f.holdings, err = survey(ctx, line, line.Members), os.RemoveAll(filepath.Join(dir, newerFile))
	} else {
		err = f.find(ctx, line.Members, max(24*f.rest, 10*time.Second))
	}
	if err != nil {
		return out, err
	}
	if len(f.holdings) == 0 && line.Refused() {
		return out, domain.Forbidden.Because(
			"the other balai do not accept the keys of this restore any more: ask one to run serasi invite %s, and repeat the command with the new invitation", f.balai)
	}
	node, err := f.newest(ctx, cfg, r.Recovery, file, &out)
	if file = node; err != nil {
		return out, err
	}
	if !r.UndoRevocations {
		if out.Heard, err = hearBackupPeers(ctx, line, f.holdings, vouched(f.holdings, f.chosen), node); err != nil {
			return out, err
		}
	}
	if out.Settings, err = node.SavedSettings(); err != nil {
		return out, err
	}
	if out.SetAside, err = node.ListSetAside(ctx, r.Recovery, !r.UndoRevocations); err != nil {
		return out, err
	}
	out.Members = len(line.Members)
	if out.SetupResult, err = a.ComeBack(ctx, node); err != nil {
		return out, err
	}
	if err := f.keepForInheritance(ctx, node, r.Recovery); err != nil {
		node.Log.Warn("the restored node must send its backup peers a new full copy", "err", err)
	}
	return out, nil
}

// newest returns the folder of the file if the backup peers have no more, and else one of what they have.
func (f *fetch) newest(ctx context.Context, cfg datadir.Config, recovery string, file *datadir.Folder, out *Restored) (*datadir.Folder, error) {
	var was chain
	if file != nil {
		var restored store.Restored
		if err := errors.Join(file.Setting(chainRow, &was), file.Setting(store.RestoredID, &restored)); err != nil {
			return file, err
		}
		out.Until, f.files = restored.Backup, cfg.Dir
		out.Lacking, out.Lacks = file.MissingDocuments, file.DB.Damage()
	}
	if err := f.doubt(); err != nil && (file == nil || !f.areWithin(was)) {
		return file, err
	}
	links, givenUp := f.usable()
	g, l, err := f.best(ctx, links)
	fileHasAll := err == nil && hasAll(file, was, g)
	if file != nil && (errors.Is(err, domain.NotFound) || fileHasAll) {
		if newer := notedNewer(f.shelf.dir); newer.After(out.Until) {
			return file, domain.Unavailable.Because(
				"the backup peers had the work until %s, and none that answers has it now: repeat the same command when they are on, or go back to the file on purpose with --file-only",
				newer.In(file.Zone).Format("2006-01-02 15:04 MST"))
		}
		return file, nil
	}
	if err != nil {
		return file, err
	}
	if err := f.checkKey(l, recovery); err != nil {
		return file, err
	}
	if err := f.documentsOf(ctx, g, l); err != nil {
		return file, err
	}
	if file != nil {
		f.files = f.shelf.dir
		if err := file.Discard(f.files); err != nil {
			return nil, err
		}
	}
	kept, err := f.forStore(ctx, g, l)
	if err != nil {
		return nil, err
	}
	node, lacking, err := datadir.Replay(ctx, cfg, kept, recovery)
	if err != nil {
		return nil, err
	}
	out.Until, out.Lacking, out.Lacks = kept.Made, lacking, nil
	if out.Sources, err = f.sourcesOf(node); err != nil {
		return node, err
	}
	f.replayed = &replayed{g, l, store.Point{Epoch: node.DB.Stats().KeyEpoch}}
	return node, noteOrigin(ctx, node, g, givenUp, vouched(f.holdings, f.chosen))
}

// sourcesOf returns the backup peers that the members have named, and the silent ones that only the restored folder names.
// A member forgets whom another keeps when it is restored itself, or when that other one gets new keys.
func (f *fetch) sourcesOf(node *datadir.Folder) (all []Source, _ error) {
	silent, err := silentBackupPeers(node, f.holdings)
	if err != nil {
		return nil, err
	}
	for _, code := range silent {
		f.sources[code] = &Source{Balai: code, Silent: true}
	}
	for _, code := range slices.Sorted(maps.Keys(f.sources)) {
		all = append(all, *f.sources[code])
	}
	return all, nil
}

// silentBackupPeers returns the backup peers that a restored folder names, and that have not answered.
func silentBackupPeers(f *datadir.Folder, holdings map[domain.BalaiCode]*holding) ([]domain.BalaiCode, error) {
	var peers settings
	if err := f.Setting(settingsRow, &peers); err != nil {
		return nil, err
	}
	return slices.DeleteFunc(peers.InForce, func(code domain.BalaiCode) bool { return holdings[code] != nil }), nil
}

// hasAll reports whether a restored file, which may be nil and stands at was, has all that g has.
func hasAll(file *datadir.Folder, was chain, g generation) bool {
	if file == nil || file.DB.Damage() != nil {
		return false
	}
	return !behindOf(file).IsOpen() && was.storeHolds(file, g.last().position())
}

// noteOrigin tells a store that it was made from g.
func noteOrigin(ctx context.Context, f *datadir.Folder, g generation, givenUp []position, signers []ed25519.PublicKey) (err error) {
	now := g.chain()
	now.Signers = signers
	if len(givenUp) > 0 { // they come last: the first tells which ranks are past
		now.Past = slices.Concat(now.Past, []position{now.position}, givenUp)
		err = f.SaveSetting(ctx, hashesRow, batchHashes{}) // they would contradict what was given up
	} else {
		err = rememberHashes(ctx, f, now.position, g.batches)
	}
	if err != nil {
		return err
	}
	return f.SaveSetting(ctx, chainRow, now)
}
