package restore

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/durable"
	"serasi/node/platform/recoverykey"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
)

// An invitation serves once, and the officers approve one set of keys. So a restore saves its new keys before
// it asks, and every later try in the same folder uses them. Each invitation has a folder of its own, so that
// a wrong invitation does not replace approved keys.
const (
	applicationPrefix = "application-"
	applicationFile   = "keys"
	applicationFormat = 1
	applicationPlace  = "keys of a restore"

	oldApplicantFile = "applicant" // of earlier releases: sealed for the recovery key only
)

// A savedApplication has the same Applicant sealed twice, because either key may be another at the next try:
// the wrong recovery key was taken from the safe, or a new passphrase is chosen.
type savedApplication struct {
	Format      int       `json:"format"`
	Saved       time.Time `json:"saved"`
	ForRecovery []byte    `json:"forRecovery"`
	ForRoot     []byte    `json:"forRoot"`
}

// An application is a request for admission, and where it is saved.
type application struct {
	member.Applicant
	cfg      datadir.Config
	recovery string
	dir      string
	saved    time.Time      // zero: the keys were just drawn
	vault    datadir.Sealer // nil until it is needed
}

// applicationFor returns the saved application for an invitation, or a new one that is not saved yet.
func applicationFor(cfg datadir.Config, recovery, invitation string) (*application, error) {
	invitation = strings.TrimSpace(invitation)
	progress := filepath.Join(cfg.Dir, datadir.RestoreFolder)
	digest := sha256.Sum256([]byte(invitation))
	a := &application{cfg: cfg, recovery: recovery, dir: filepath.Join(progress, applicationPrefix+hex.EncodeToString(digest[:16]))}
	err := a.load()
	if !errors.Is(err, fs.ErrNotExist) {
		return a, err
	}
	sealed, _ := os.ReadFile(filepath.Join(progress, oldApplicantFile))
	text, _ := recoverykey.Unseal(recovery, sealed)
	if json.Unmarshal(text, &a.Applicant) == nil && a.ID.Invitation == invitation {
		a.Filed = true
		return a, nil
	}
	a.Applicant, err = member.NewApplicant(cfg, invitation)
	return a, err
}

// latestApplication returns the one that was filed last, or else the last that was saved, or nil.
func latestApplication(cfg datadir.Config, recovery string) *application {
	progress := filepath.Join(cfg.Dir, datadir.RestoreFolder)
	entries, _ := os.ReadDir(progress) // then there is none
	var all []*application
	for _, e := range entries {
		a := &application{cfg: cfg, recovery: recovery, dir: filepath.Join(progress, e.Name())}
		if strings.HasPrefix(e.Name(), applicationPrefix) && a.load() == nil {
			all = append(all, a)
		}
	}
	if len(all) == 0 {
		return nil
	}
	isFiled := func(a *application) bool { return a.Filed }
	if slices.ContainsFunc(all, isFiled) {
		all = slices.DeleteFunc(all, func(a *application) bool { return !isFiled(a) })
	}
	return slices.MaxFunc(all, func(a, b *application) int { return a.saved.Compare(b.saved) })
}

// HasApplication reports whether an interrupted restore into the data folder dir has saved new keys.
func HasApplication(dir string) bool {
	saved, _ := filepath.Glob(filepath.Join(dir, datadir.RestoreFolder, applicationPrefix+"*")) // the pattern is well formed
	return len(saved) > 0
}

func (a *application) status() keysStatus {
	switch {
	case a.ID.Admitted:
		return keysApproved
	case a.Filed:
		return keysFiled
	}
	return keysDrawn
}

func (a *application) load() error {
	content, err := os.ReadFile(filepath.Join(a.dir, applicationFile))
	if err != nil {
		return err
	}
	var saved savedApplication
	var text []byte
	if json.Unmarshal(content, &saved) == nil && saved.Format == applicationFormat {
		text = a.unseal(saved)
	}
	if json.Unmarshal(text, &a.Applicant) != nil {
		return domain.Invalid.Because("the keys that an earlier try saved do not open: " +
			"repeat the command with the root key or passphrase of that try, or with a new invitation")
	}
	a.saved = saved.Saved
	return nil
}

// unseal returns nil if neither key fits.
func (a *application) unseal(saved savedApplication) []byte {
	if text, err := recoverykey.Unseal(a.recovery, saved.ForRecovery); err == nil {
		return text
	}
	keys, err := datadir.VaultIn(a.cfg, a.dir)
	if err != nil {
		return nil
	}
	a.vault = keys
	text, _ := keys.Unwrap([]byte(applicationPlace), saved.ForRoot)
	return text
}

func (a *application) openVault() (err error) {
	if a.vault != nil {
		return nil
	}
	if a.vault, err = datadir.VaultIn(a.cfg, a.dir); err == nil {
		return nil
	}
	// It was made under another root key, or half made. The recovery key has opened the application then.
	if err := os.RemoveAll(filepath.Join(a.dir, "kek")); err != nil {
		return err
	}
	a.vault, err = datadir.VaultIn(a.cfg, a.dir)
	return err
}

func (a *application) save() error {
	recipient, err := recoverykey.RecipientOf(a.recovery)
	if err != nil {
		return err
	}
	text, _ := json.Marshal(a.Applicant) // as the store writes it
	a.saved = cmp.Or(a.saved, time.Now().UTC())
	saved := savedApplication{Format: applicationFormat, Saved: a.saved}
	if saved.ForRecovery, err = recoverykey.SealFor(recipient, text); err != nil {
		return err
	}
	if _, err := recoverykey.Unseal(a.recovery, saved.ForRecovery); err != nil { // the public half would do until here
		return err
	}
	if err := a.openVault(); err != nil {
		return err
	}
	if saved.ForRoot, err = a.vault.Wrap([]byte(applicationPlace), text); err != nil {
		return err
	}
	content, _ := json.Marshal(saved) // of bytes, a time and a number
	path := filepath.Join(a.dir, applicationFile)
	if err := durable.WriteFile(path, content, 0o600); err != nil {
		return err
	}
	return durable.SyncDir(filepath.Dir(a.dir))
}

// file asks the inviter for admission. It saves the keys first, because the officers may approve them even if the answer is lost.
func (a *application) file(ctx context.Context, caller *member.Caller, report func(Event)) (member.SetupResult, error) {
	if err := a.save(); err != nil {
		return member.SetupResult{}, err
	}
	made, err := a.File(ctx, caller, func(state member.StandInState) { report(AwaitingCalls{state}) })
	if err != nil {
		return made, err
	}
	return made, a.save()
}

// awaitApproval returns when the officers have approved. If they did so at an earlier try, it needs no inviter.
func (a *application) awaitApproval(ctx context.Context, caller *member.Caller, report func(Event)) error {
	if !a.ID.Admitted {
		made, err := a.file(ctx, caller, report)
		if err != nil {
			return err
		}
		report(AwaitingOfficers{made.Fingerprint})
	}
	caller.Hindered = func(cause error) { report(AwaitingMajority{cause}) }
	if err := a.AwaitApproval(ctx, caller); err != nil {
		return err
	}
	return a.save()
}
