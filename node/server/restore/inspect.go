package restore

import (
	"context"
	"errors"
	"time"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
	"serasi/node/server/backup"
	"serasi/node/server/backup/peerbackup"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
)

// Inspected is what a backup holds, and what the members that it knows answer.
type Inspected struct {
	Code, Zone, Federation string
	Made                   time.Time
	Members                []Acquaintance // the others

	Newer       time.Time // how far a backup peer is beyond it; zero: none that answers is
	SilentPeer  bool      // one of its backup peers does not answer, and may have more
	KeysRefused bool      // the members no longer accept its keys
}

// An Acquaintance is a member as a backup remembers it.
type Acquaintance struct {
	Code, Phone string
	HasLedger   bool // it answers, and has events
}

// Inspect restores a backup into a scratch folder, asks the members with its keys, and throws it away.
func Inspect(ctx context.Context, cfg datadir.Config, path, recovery string) (found Inspected, err error) {
	file, err := backup.Try(ctx, cfg, path, recovery, func(f *datadir.Folder) error {
		found = Inspected{Code: string(f.ID.Code), Zone: f.Zone.String(), Federation: f.ID.Federation.String()}
		return found.askMembers(ctx, f)
	})
	found.Made = file.Made
	return found, err
}

func (found *Inspected) askMembers(ctx context.Context, f *datadir.Folder) (err error) {
	var phones map[domain.BalaiCode]string
	err = f.DB.View(func(tx domain.Tx) (err error) {
		phones, err = directory.StoredPhones(tx)
		return err
	})
	if err != nil {
		return err
	}
	line, err := member.Call(f.Config, f.ID)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, line.Close()) }()
	hasAnswer := false
	for _, m := range line.Ping(ctx) {
		found.Members = append(found.Members, Acquaintance{Code: m.Code, Phone: phones[domain.BalaiCode(m.Code)], HasLedger: m.Event > 0})
		hasAnswer = hasAnswer || m.Answers
	}
	answers := peerbackup.Ask(ctx, line, line.Members)
	found.KeysRefused = !hasAnswer && line.Refused()
	silent, err := answers.SilentPeers(f)
	if err != nil {
		return err
	}
	found.SilentPeer = len(silent) > 0
	found.Newer, err = answers.Beyond(f)
	return err
}
