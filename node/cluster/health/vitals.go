package health

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// Vitals are the figures of a node that others are told. They hold times rather than ages, and are coarse, so that
// they seldom change and do not tell when somebody worked on a case.
type Vitals struct {
	Version string             `json:"version" doc:"Of its program"`
	Release *Release           `json:"release,omitempty" doc:"Absent while it has no signed release"`
	Event   uint64             `json:"event,omitempty" doc:"Last event of the ledger on its disk"`
	Closed  bool               `json:"closed,omitempty" doc:"Nobody can dial it"`
	Relays  []domain.BalaiCode `json:"carriers,omitempty" doc:"Members that pass on its connections"`
	Backup  *StatedBackup      `json:"backup,omitempty" doc:"Absent if it keeps no cases"`
	Disk    int                `json:"disk,omitempty" doc:"Per cent of its disk that are used; 100 while nothing is written"`
	FreeMB  uint64             `json:"freeMB,omitempty" doc:"Megabytes that are free there"`
	Clock   *int64             `json:"clock,omitempty" doc:"Seconds that its clock is ahead of the voters'; absent if too few were heard"`
	Outbox  time.Time          `json:"outbox,omitzero" doc:"Since when the oldest command waits, if for more than a quarter of an hour"`
	Courier time.Time          `json:"courier,omitzero" doc:"The same of the oldest message for another balai"`

	Certificate       time.Time `json:"certificate,omitzero" doc:"When that of the pages ends; absent if there is none, or the node renews it"`
	PublicCertificate time.Time `json:"publicCertificate,omitzero" doc:"When that of the public port ends"`
	Authority         time.Time `json:"authority,omitzero" doc:"When the balai's own authority ends"`
}

// A Release says how far a node is with the releases that officers signed.
type Release struct {
	Fetched   string `json:"fetched,omitempty" doc:"Newest signed version that lies there whole and checked"`
	Running   string `json:"running,omitempty" doc:"Its version, if that is a signed release"`
	Waits     bool   `json:"waits,omitempty" doc:"What it has fetched is newer than what it runs"`
	Withdrawn bool   `json:"withdrawn,omitempty" doc:"It runs a release that was withdrawn"`
	Lapsed    string `json:"lapsed,omitempty" doc:"A newer version that the federation officers must sign again"`

	Failed   string    `json:"failed,omitempty" doc:"A newer version that did not come up there"`
	FailedAt time.Time `json:"failedAt,omitzero" doc:"When it was tried"`
	Failures int       `json:"failures,omitempty" doc:"Members at which the fetched version did not come up"`

	Night NightState `json:"night,omitempty" doc:"How far it is with the fetched version, if it installs releases with nobody present"`
}

// A StatedBackup is what others are told of a node's backups.
type StatedBackup struct {
	Made        time.Time          `json:"made,omitzero" doc:"Of the newest; absent if none was ever made"`
	Proven      time.Time          `json:"proven,omitzero" doc:"When one was last restored for a test"`
	BackupPeers []StatedBackupPeer `json:"keepers,omitempty"`
	NoKey       bool               `json:"noKey,omitempty" doc:"It has no recovery key, so it can make no backup"`
}

// Whole returns the backup peers that have a copy which can be restored.
func (b *StatedBackup) Whole() (backupPeers []domain.BalaiCode) {
	for _, k := range b.BackupPeers {
		if k.Whole {
			backupPeers = append(backupPeers, k.Balai)
		}
	}
	return backupPeers
}

// A StatedBackupPeer is a balai that keeps a copy of another.
type StatedBackupPeer struct {
	Balai  domain.BalaiCode `json:"balai"`
	Whole  bool             `json:"whole,omitempty" doc:"It has a copy that can be restored, with its documents"`
	Lacks  time.Time        `json:"lacks,omitzero" doc:"Since when it lacks what was written, if for more than a quarter of an hour"`
	Proven time.Time        `json:"proven,omitzero" doc:"When it last proved to have the copy"`
}

// Bounds of the figures.
const (
	balaiListMost = 8
	versionBytes  = 64
	clockMost     = 200 * 365 * 24 * 3600 // seconds; a time.Duration takes them
	coarse        = 15 * time.Minute
)

func vitalsOf(f Facts) *Vitals {
	ago := func(age time.Duration) time.Time {
		if age < 0 {
			return time.Time{}
		}
		return stamp(f.Now.Add(-age).Round(time.Second))
	}
	waiting := func(age time.Duration) time.Time {
		if age < coarse {
			return time.Time{}
		}
		return ago(age).Truncate(coarse)
	}
	ends := func(left time.Duration) time.Time {
		if left == 0 {
			return time.Time{}
		}
		return stamp(f.Now.Add(left).Round(time.Second))
	}
	v := &Vitals{Version: f.Version}
	if f.Release != nil {
		v.Release = new(*f.Release)
	}
	if f.Group != nil {
		v.Event = f.Group.Event
	}
	if a := f.Address; a != nil {
		v.Closed, v.Relays = a.Closed || a.Lost > 0, a.Relays[:min(len(a.Relays), balaiListMost)]
	}
	if backedUp(f) {
		b := f.Backup
		v.Backup = &StatedBackup{Made: ago(b.Age), Proven: ago(b.Proven), NoKey: !b.Keyed}
		for _, k := range b.BackupPeers[:min(len(b.BackupPeers), balaiListMost)] {
			whole := k.Behind >= 0 && !b.documentsWaitFor(k.Balai)
			v.Backup.BackupPeers = append(v.Backup.BackupPeers,
				StatedBackupPeer{Balai: k.Balai, Whole: whole, Lacks: waiting(k.Behind), Proven: ago(k.Proven)})
		}
	}
	if d := f.Disk; disk(f) {
		v.Disk, v.FreeMB = 100-int(100*float64(min(d.Free, d.Total))/float64(d.Total)), d.Free/1e6
		if d.Full || d.LacksInodes() {
			v.Disk = 100
		}
	}
	if c := f.Clock; c != nil && c.Known {
		v.Clock = new(min(max(int64(c.Ahead.Round(time.Second).Seconds()), -clockMost), clockMost))
	}
	if w := f.Work; w != nil {
		v.Outbox, v.Courier = waiting(Longest(w.Oldest)), waiting(Longest(w.Messages))
	}
	if m := f.Machine; m != nil {
		v.Certificate, v.PublicCertificate, v.Authority = ends(m.CertificateLeft), ends(m.PublicCertificateLeft), ends(m.AuthorityLeft)
	}
	v.tidy()
	return v
}

// Longest is the highest of ages, or 0.
func Longest(ages map[domain.BalaiCode]time.Duration) (longest time.Duration) {
	for _, age := range ages {
		longest = max(longest, age)
	}
	return longest
}

// tidy makes the versions printable, and reports whether all else is within bounds.
func (v *Vitals) tidy() bool {
	if v == nil {
		return true
	}
	versions := []*string{&v.Version}
	if r := v.Release; r != nil {
		versions = append(versions, &r.Fetched, &r.Running, &r.Failed, (*string)(&r.Night))
		if !printable(r.FailedAt) {
			return false
		}
	}
	for _, version := range versions {
		*version = plain((*version)[:min(len(*version), versionBytes)])
	}
	good := len(v.Relays) <= balaiListMost && allBalai(v.Relays) && v.Disk >= 0 && v.Disk <= 100 &&
		(v.Clock == nil || *v.Clock >= -clockMost && *v.Clock <= clockMost) &&
		printable(v.Outbox, v.Courier, v.Certificate, v.PublicCertificate, v.Authority)
	if b := v.Backup; b != nil {
		return good && len(b.BackupPeers) <= balaiListMost && printable(b.Made, b.Proven) &&
			!slices.ContainsFunc(b.BackupPeers, func(k StatedBackupPeer) bool { return !domain.IsBalai(k.Balai) || !printable(k.Lacks, k.Proven) })
	}
	return good
}

// ahead is how far the clock is ahead of the voters', or 0 if that is not known.
func (v *Vitals) ahead() time.Duration {
	if v == nil || v.Clock == nil {
		return 0
	}
	return time.Duration(*v.Clock) * time.Second
}

func (v *Vitals) lacksRecoveryKey() bool { return v != nil && v.Backup != nil && v.Backup.NoKey }
