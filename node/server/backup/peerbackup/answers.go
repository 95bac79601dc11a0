package peerbackup

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/server/datadir"
)

// Answers are what the members have told a stopped or lost node about their copies of it. The zero value has none.
type Answers struct {
	holdings map[domain.BalaiCode]*holding
	chosen   domain.BalaiCode // the backup peer that decides a tie about the balai's signing keys; may be empty
}

// Ask asks each member once, and waits at most 20 seconds.
func Ask(ctx context.Context, line Line, members []domain.BalaiCode) Answers {
	return Answers{holdings: survey(ctx, line, members)}
}

// Count is the number of members that have answered.
func (a Answers) Count() int { return len(a.holdings) }

// HadPeers reports whether the folder had begun to send a copy to backup peers.
func HadPeers(f *datadir.Folder) (bool, error) {
	var was chain
	err := f.Setting(chainRow, &was)
	return was.Chain != 0, err
}

// signingKeys are those whose links count: the keys that most members name, and the folder's own.
func (a Answers) signingKeys(f *datadir.Folder) []ed25519.PublicKey {
	return append(vouched(a.holdings, a.chosen), f.ID.PublicKey())
}

// Beyond returns how far the backup peers reach, or zero if the folder has all that they have. It stores nothing.
func (a Answers) Beyond(f *datadir.Folder) (newer time.Time, _ error) {
	var was chain
	if err := f.Setting(chainRow, &was); err != nil {
		return newer, err
	}
	if behind := behindOf(f); behind.IsOpen() {
		newer = behind.Gap().To
	}
	keys := a.signingKeys(f)
	for _, h := range a.holdings {
		last, err := genuineLink(h.Whole, f.ID.Balai(), keys)
		if err != nil {
			continue
		}
		if !was.storeHolds(f, last.position()) && last.made().After(newer) {
			newer = last.made()
		}
	}
	return newer, nil
}

// NoteIfBehind records in the folder each backup peer that has work which the folder lacks.
func (a Answers) NoteIfBehind(ctx context.Context, f *datadir.Folder) error {
	var was chain
	if err := f.Setting(chainRow, &was); err != nil {
		return err
	}
	return noteIfBehind(ctx, f, was, a.holdings)
}

// SilentPeers returns the backup peers that the folder names, and that have not answered. They may have more.
func (a Answers) SilentPeers(f *datadir.Folder) ([]domain.BalaiCode, error) {
	var peers settings
	if err := f.Setting(settingsRow, &peers); err != nil {
		return nil, err
	}
	return slices.DeleteFunc(peers.InForce, func(code domain.BalaiCode) bool { return a.holdings[code] != nil }), nil
}

// StoreRevocations stores in a restored folder the revocations that it lacks. It reports whether any backup peer gave its list.
func (a Answers) StoreRevocations(ctx context.Context, line Line, f *datadir.Folder) (heard bool, _ error) {
	return hearBackupPeers(ctx, line, a.holdings, a.signingKeys(f), f)
}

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

// DisownRevocations gives a restored folder a new key for its list of revocations. It can then never read, and so never
// repeat, those that the backup peers have stored.
func DisownRevocations(ctx context.Context, f *datadir.Folder) error {
	return f.SaveSetting(ctx, saltRow, rand.Text())
}
