package peerbackup

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
)

const (
	backupPeersWanted = 2
	usualLimitGB      = 100                // ten years of the largest balai, with photos that were shrunk
	replacedAfter     = 3 * 24 * time.Hour // of trouble, for a backup peer that the head did not choose
	toldFor           = 7 * 24 * time.Hour // that a copy was handed out

)

var (
	settingsRow = stored.Setting[settings]{ID: "keepers"}
	provenRow   = stored.Setting[map[domain.BalaiCode]time.Time]{ID: datadir.NotKeptRow + "proven"}
	handedRow   = stored.Setting[[]handed]{ID: "copies handed out"}
)

// settings are the head's choice, and the backup peers in force.
type settings struct {
	health.BackupPeerChoice
	InForce []domain.BalaiCode `json:"inForce,omitempty"`
	// BudgetChosen is false in a row that release 1.0 or an earlier one saved.
	BudgetChosen bool `json:"budgetChosen,omitempty"`
}

// formerDefaultBudgetMB is the daily limit that earlier releases had by default. Their page and command saved it
// with every other choice, so it does not show that the head wanted a limit.
const formerDefaultBudgetMB = 200

func (c settings) limit() int64 { return int64(cmp.Or(c.LimitGB, usualLimitGB)) * 1e9 }

// budget returns how many bytes of documents each backup peer gets in a day, or 0 if there is no limit.
func (c settings) budget() int64 {
	if c.BudgetMB == formerDefaultBudgetMB && !c.BudgetChosen {
		return 0
	}
	return int64(c.BudgetMB) * 1e6
}

func (s *Service) settings() (c settings) {
	_ = s.folder.Setting(settingsRow, &c) // an unreadable store has a check of its own
	return c
}

// A statement is what a member says as a backup peer. A node of an earlier release says nothing.
type statement struct {
	Keeps  []domain.BalaiCode `json:"keeps,omitempty"`
	Full   bool               `json:"full,omitempty"`
	Handed []handed           `json:"handed,omitempty"`
	Mails  bool               `json:"mails,omitempty"` // it can write to the admin of a server that is down

	Gigabytes   map[domain.BalaiCode]uint32 `json:"gigabytes,omitempty"` // that each balai has here
	QuotaLeftMB map[domain.BalaiCode]uint32 `json:"quotaLeftMB,omitempty"`
}

type handed struct {
	Balai    domain.BalaiCode `json:"balai"`
	At       time.Time        `json:"at"`
	Admitted uint64           `json:"admitted"` // the event that allowed it
}

func (s *Service) statements() map[domain.BalaiCode]statement {
	all := map[domain.BalaiCode]statement{}
	for code, body := range s.federation.KeepingStatements() {
		var said statement
		if json.Unmarshal(body, &said) == nil {
			all[code] = said
		}
	}
	return all
}

func (s *Service) statedBackupPeersOf(balai domain.BalaiCode) (backupPeers []domain.BalaiCode) {
	for code, said := range s.statements() {
		if code != balai && slices.Contains(said.Keeps, balai) {
			backupPeers = append(backupPeers, code)
		}
	}
	slices.Sort(backupPeers)
	return backupPeers
}

// state tells the members when this node has something new to say.
func (s *Service) state() {
	s.rowMu.Lock()
	defer s.rowMu.Unlock()
	said := statement{Full: s.freeRoom() < s.spare(), Handed: s.handedLately(), Gigabytes: s.gigabytesKept()}
	said.QuotaLeftMB, said.Mails = s.quotasLeft(), s.folder.Config.Alerts.Relay != ""
	for _, w := range s.allWards() {
		if !w.released() {
			said.Keeps = append(said.Keeps, w.code)
		}
	}
	body, _ := json.Marshal(said) // of words, times and numbers
	if !bytes.Equal(body, s.stated) && s.federation.StateKeeping(body) == nil {
		s.stated = body
	}
}

func (s *Service) handedLately() (all []handed) {
	_ = s.folder.Setting(handedRow, &all) // an unreadable store has a check of its own
	return slices.DeleteFunc(all, func(h handed) bool { return domain.Since(s.folder.Clock(), h.At) > toldFor })
}

func (s *Service) noteHandedOut(ctx context.Context, balai domain.BalaiCode, admitted uint64) (err error) {
	s.rowMu.Lock()
	all := s.handedLately()
	told := slices.ContainsFunc(all, func(h handed) bool { return h.Balai == balai && h.Admitted == admitted })
	if !told {
		all = append(all, handed{balai, s.folder.Clock().UTC().Truncate(time.Second), admitted})
		line := domain.AuditEntry{Name: "SERASI", Via: "node", Act: "hand out copy", Why: string(balai), Outcome: domain.Done}
		err = s.folder.Record(ctx, line)
		if err == nil { // with the setting saved, the next request gets the copy and writes no line
			err = s.folder.SaveSetting(ctx, handedRow, all)
		}
	}
	s.rowMu.Unlock()
	if !told {
		s.state()
	}
	return err
}

func (s *Service) provenAt(peer domain.BalaiCode) time.Time {
	var all map[domain.BalaiCode]time.Time
	_ = s.folder.Setting(provenRow, &all) // then it is proven again
	return all[peer]
}

func (s *Service) noteProven(ctx context.Context, peer domain.BalaiCode, at time.Time) error {
	s.rowMu.Lock()
	defer s.rowMu.Unlock()
	all := map[domain.BalaiCode]time.Time{}
	if err := s.folder.Setting(provenRow, &all); err != nil || all[peer].Equal(at) {
		return err
	}
	all[peer] = at
	return s.folder.SaveSetting(ctx, provenRow, all)
}

// candidates are the members that can keep this balai, the best first: one that does so already, one with
// room, one that keeps few. The rest goes by a hash of both codes, so that not all choose the same.
func (s *Service) candidates() []domain.BalaiCode {
	self, said := s.folder.ID.Balai(), s.statements()
	delete(said, self)
	key := func(code domain.BalaiCode) []byte {
		lot, st := nameOf([]byte(self+" "+code)), said[code]
		return append([]byte{flag(!slices.Contains(st.Keeps, self)), flag(st.Full), byte(min(len(st.Keeps), 255))}, lot[:]...) //nolint:gosec // bounded
	}
	return slices.SortedFunc(maps.Keys(said), func(a, b domain.BalaiCode) int { return bytes.Compare(key(a), key(b)) })
}

func flag(set bool) byte {
	if set {
		return 1
	}
	return 0
}

// settle returns the backup peers: those that the head chose, one on another island, those in force, and others until there are two.
func (s *Service) settle(ctx context.Context) ([]domain.BalaiCode, error) {
	s.rowMu.Lock()
	defer s.rowMu.Unlock()
	var c settings
	if err := s.folder.Setting(settingsRow, &c); err != nil {
		return nil, err
	}
	var well, ill []domain.BalaiCode
	place := placeOf(s)
	for _, code := range place.inGoodStanding(slices.Concat(c.InForce, s.candidates())) {
		if s.hasLongTrouble(code) {
			ill = append(ill, code)
		} else {
			well = append(well, code)
		}
	}
	chosen := place.inGoodStanding(c.Chosen)
	var backupPeers []domain.BalaiCode
	for _, code := range slices.Concat(chosen, place.farPeer(chosen, well, c.InForce), s.preferAlwaysOn(well, c.InForce), ill) {
		if len(backupPeers) < backupPeersWanted && !slices.Contains(backupPeers, code) {
			backupPeers = append(backupPeers, code)
		}
	}
	if slices.Equal(backupPeers, c.InForce) {
		return backupPeers, nil
	}
	c.InForce = backupPeers
	return backupPeers, s.folder.SaveSetting(ctx, settingsRow, c)
}

// preferAlwaysOn moves members that stay on before those that are switched off regularly. Only one that answers
// and has room takes the place of a backup peer.
func (s *Service) preferAlwaysOn(codes, inForce []domain.BalaiCode) []domain.BalaiCode {
	if !slices.ContainsFunc(codes, func(code domain.BalaiCode) bool { return s.federation.Presence(code).PartTime }) {
		return codes
	}
	said := s.statements()
	preferred := slices.DeleteFunc(slices.Clone(codes), func(code domain.BalaiCode) bool {
		p := s.federation.Presence(code)
		return p.PartTime || !slices.Contains(inForce, code) && (!p.Alive || said[code].Full)
	})
	return append(preferred, codes...)
}

// hasLongTrouble is false while all backup peers have trouble: then it is this node's own line.
func (s *Service) hasLongTrouble(code domain.BalaiCode) (long bool) {
	othersWork := false
	for _, l := range s.allLanes() {
		state := l.state()
		long = long || l.peer == code && time.Since(state.worked) > replacedAfter
		othersWork = othersWork || l.peer != code && state.trouble == ""
	}
	return long && othersWork && !s.federation.Presence(code).MayBeOff
}

// ChooseBackupPeers sets who keeps this balai, and what keeping may cost it. A former backup peer goes on
// until the new ones have all.
func (s *Service) ChooseBackupPeers(ctx context.Context, by domain.Actor, choice health.BackupPeerChoice) (health.BackupPeerStatus, error) {
	s.rowMu.Lock()
	c, candidates := s.settings(), s.candidates()
	choice.Chosen = slices.DeleteFunc(slices.Clone(choice.Chosen), func(code domain.BalaiCode) bool { return code == "" })
	err := s.folder.Guard().Write(ctx, by, access.ChooseKeepers, "", func(r *domain.GuardedTx) error {
		if err := cmp.Or(access.NotSuspended(r), checkChoice(choice, slices.Concat(candidates, c.Chosen))); err != nil {
			return err
		}
		c.BackupPeerChoice, r.Line.Why = choice, domain.JoinCodes(choice.Chosen)
		c.BudgetChosen = choice.BudgetMB > 0
		return settingsRow.Put(r, c)
	})
	s.rowMu.Unlock()
	if err == nil {
		_, err = s.settle(ctx)
	}
	loop.Wake(s.bell)
	return s.view(), err
}

func checkChoice(c health.BackupPeerChoice, able []domain.BalaiCode) error {
	var faults []domain.FieldError
	switch {
	case len(c.Chosen) > backupPeersWanted || len(c.Chosen) == backupPeersWanted && c.Chosen[0] == c.Chosen[1]:
		faults = append(faults, domain.FieldError{Field: "chosen", Words: "must be at most two different balai"})
	case slices.ContainsFunc(c.Chosen, func(code domain.BalaiCode) bool { return !slices.Contains(able, code) }):
		faults = append(faults, domain.FieldError{Field: "chosen", Words: "must be other members whose program can keep a copy"})
	}
	if c.LimitGB < 0 || c.LimitGB > 100_000 {
		faults = append(faults, domain.FieldError{Field: "limitGB", Words: "must be between 1 and 100000"})
	}
	if c.BudgetMB < 0 || c.BudgetMB > 100_000 {
		faults = append(faults, domain.FieldError{Field: "budgetMB", Words: "must be between 1 and 100000"})
	}
	return domain.JoinFieldErrors(faults...)
}

// BackupPeers says who keeps this balai and how far, and whom it keeps.
func (s *Service) BackupPeers(ctx context.Context, by domain.Actor) (health.BackupPeerStatus, error) {
	if err := s.folder.Allow(ctx, by, domain.ReadStatus); err != nil {
		return health.BackupPeerStatus{}, err
	}
	return s.view(), nil
}

func (s *Service) view() health.BackupPeerStatus {
	c := s.settings()
	recovery, _ := s.recovery() // an unreadable store has a check of its own
	v := health.BackupPeerStatus{
		BackupPeerChoice: health.BackupPeerChoice{Chosen: c.Chosen, LimitGB: int(c.limit() / 1e9), BudgetMB: int(c.budget() / 1e6)},
		Keyed:            recovery != "", BackupPeers: s.backupPeers(c), Candidates: slices.Sorted(slices.Values(s.candidates())),
		HandedOut:  s.handedOut(),
		SameIsland: placeOf(s).lacksFarPeer(c.InForce),
	}
	for _, w := range s.allWards() {
		var h holding
		w.describe(&h)
		w.mu.Lock()
		kept := health.KeptCopy{Balai: w.code, Bytes: w.used + w.revocations.Size, Ending: w.released()}
		w.mu.Unlock()
		if l, err := decodeLink(h.Whole); err == nil {
			kept.Until = l.made()
		}
		v.Kept = append(v.Kept, kept)
	}
	return v
}

func (s *Service) handedOut() (all []health.HandedOut) {
	for peer, said := range s.statements() {
		for _, h := range said.Handed[:min(len(said.Handed), 16)] {
			if domain.IsBalai(h.Balai) && domain.Elapsed(s.folder.Clock().Add(time.Hour), h.At) < toldFor {
				all = append(all, health.HandedOut{Balai: h.Balai, By: peer, At: h.At})
			}
		}
	}
	slices.SortFunc(all, func(a, b health.HandedOut) int { return cmp.Or(b.At.Compare(a.At), cmp.Compare(a.By, b.By)) })
	return all
}

// returned believes a backup peer only where the ledger has the admission, so that no member can wake people at will.
func (s *Service) returned() map[domain.BalaiCode]uint64 {
	all := map[domain.BalaiCode]uint64{}
	for _, said := range s.statements() {
		for _, h := range said.Handed[:min(len(said.Handed), 16)] {
			if h.Admitted > 0 && all[h.Balai] == 0 && s.federation.Admission(h.Balai) == h.Admitted {
				all[h.Balai] = h.Admitted
			}
		}
	}
	return all
}

// AddFacts tells the health checks and the statement of health how this balai is kept.
func (s *Service) AddFacts(b *health.Backup, now time.Time) {
	recovery, _ := s.recovery() // an unreadable store has a check of its own
	if s.every < 0 {
		return
	}
	b.Keeping = &health.KeepingFacts{Keyed: recovery != "", Failed: s.failing.Load(), Every: s.every, Running: time.Since(s.begun), Returned: s.returned()}
	choice := s.settings()
	b.Keeping.BackupPeers, b.Keeping.SameIsland = s.backupPeers(choice), placeOf(s).lacksFarPeer(choice.InForce)
	b.Keeping.Unasked = s.awaitsPeers(choice.InForce)
	b.Keeping.QuotaLeft = s.ownQuotasLeft(b.Keeping.BackupPeers)
	for _, w := range s.allWards() {
		if !w.released() {
			b.Keeping.Keeps = append(b.Keeping.Keeps, w.code)
		}
	}
	for _, k := range b.Keeping.BackupPeers {
		fact := health.Keeping{Balai: k.Balai, Proven: -1}
		if !k.Proven.IsZero() {
			fact.Proven = domain.Since(now, k.Proven)
		}
		if k.Until.IsZero() || k.Trouble == health.KeeperNewer {
			fact.Behind = -1
		} else if !k.LacksSince.IsZero() {
			fact.Behind = domain.Since(now, k.LacksSince)
		}
		b.BackupPeers = append(b.BackupPeers, fact)
	}
}
