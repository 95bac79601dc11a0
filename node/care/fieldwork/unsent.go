package fieldwork

import (
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

const (
	// silentDays is how long a phone that last held nothing counts as in use. It can register people after its pack has expired.
	silentDays = 90
	// reportPause spares the store a write for each contact of a phone whose count has not changed.
	reportPause = 10 * time.Minute
)

// A PhoneReport says what a phone still holds.
type PhoneReport struct {
	Device string `json:"device,omitempty" doc:"Absent: this browser has stored nothing"`
	Unsent int    `json:"unsent" doc:"Finished entries and drafts, of all who share the phone"`
}

// A PhoneReportAnswer lets a phone check its clock, and notice that its storage was emptied.
type PhoneReportAnswer struct {
	Now    time.Time    `json:"now"`
	Phones []PhoneInUse `json:"phones" doc:"Without a device: your phones that may hold work"`
}

// A PhoneInUse may hold work that the node has not got. It says nothing of the people on the phone.
type PhoneInUse struct {
	Label    string    `json:"label"`
	Workers  []string  `json:"workers" doc:"Names of all who took a pack on it"`
	Contact  time.Time `json:"contact" doc:"Its last report or pack"`
	Reported bool      `json:"reported" doc:"Otherwise it has never said what it holds"`
	Unsent   int       `json:"unsent" doc:"By its last report. More may have been entered since"`

	users []domain.UserID
}

func (in PhoneReport) check() error {
	var f domain.Checker
	f.ID("device", in.Device)
	if in.Unsent < 0 {
		f.Addf("unsent", "is not a whole number")
	}
	return domain.JoinFieldErrors(f...)
}

// Report notes what a phone holds. A phone that the node does not know, as after a restore, is no error.
func (s *Service) Report(ctx context.Context, by domain.Actor, in PhoneReport) (PhoneReportAnswer, error) {
	answer := PhoneReportAnswer{Now: s.cfg.Now(), Phones: []PhoneInUse{}}
	var newest packRow
	err := s.cfg.ReadVia(ctx, by, domain.AddToCase, ofPhones, func(r *domain.GuardedTx) error {
		if err := mayEver(r, by); err != nil {
			return err
		}
		if err := in.check(); err != nil {
			return err
		}
		packs, err := packsOf(r, "")
		if err != nil {
			return err
		}
		if in.Device != "" {
			newest, _ = domain.First(packs, func(p packRow) bool { return p.Device == in.Device })
			return nil
		}
		phones, err := s.phonesInUse(r, packs)
		answer.Phones = slices.DeleteFunc(phones, func(p PhoneInUse) bool { return !slices.Contains(p.users, by.User) })
		return err
	})
	isNews := newest.Unsent != in.Unsent || answer.Now.After(newest.Reported.Add(reportPause))
	if err == nil && newest.ID != "" && isNews {
		err = s.saveReport(ctx, by, newest.ID, in.Unsent)
	}
	return stored.ZeroOnError(answer, err)
}

func (s *Service) saveReport(ctx context.Context, by domain.Actor, packID string, unsent int) error {
	return s.cfg.WriteVia(ctx, by, domain.AddToCase, ofPhones, func(r *domain.GuardedTx) error {
		if err := mayEver(r, by); err != nil {
			return err
		}
		pack, err := readPack(r, packID)
		if err != nil || pack.ID == "" {
			return err
		}
		pack.Reported, pack.Unsent = s.cfg.Now(), unsent
		return fieldPacksTable.Put(r, domain.NodeOwner, pack.ID, pack)
	})
}

// PhonesInUse lists the phones to ask before the staff's address changes or the balai leaves. Most unsent work comes first.
func (s *Service) PhonesInUse(ctx context.Context, by domain.Actor) ([]PhoneInUse, error) {
	var phones []PhoneInUse
	err := s.cfg.ForReading().Read(ctx, by, domain.ManageNode, ofPhones, func(r *domain.GuardedTx) error {
		packs, err := packsOf(r, "")
		if err != nil {
			return err
		}
		phones, err = s.phonesInUse(r, packs)
		return err
	})
	return stored.ZeroOnError(phones, err)
}

// phonesInUse needs the packs newest first.
func (s *Service) phonesInUse(tx domain.Tx, packs []packRow) ([]PhoneInUse, error) {
	var devices []string
	byDevice := map[string][]packRow{}
	for _, p := range packs {
		if byDevice[p.Device] == nil {
			devices = append(devices, p.Device)
		}
		byDevice[p.Device] = append(byDevice[p.Device], p)
	}
	phones := []PhoneInUse{}
	for _, device := range devices {
		own := byDevice[device]
		phone, err := summarizePhone(tx, own)
		if err != nil {
			return nil, err
		}
		isRecent := s.cfg.Now().Before(phone.Contact.AddDate(0, 0, silentDays))
		if own[0].Lost.IsZero() && (phone.Unsent > 0 || isRecent) {
			phones = append(phones, phone)
		}
	}
	slices.SortStableFunc(phones, func(a, b PhoneInUse) int { return b.Unsent - a.Unsent })
	return phones, nil
}

func summarizePhone(tx domain.Tx, packs []packRow) (PhoneInUse, error) {
	last := slices.MaxFunc(packs, func(a, b packRow) int { return a.Reported.Compare(b.Reported) })
	phone := PhoneInUse{Label: packs[0].Label, Contact: packs[0].At, Reported: !last.Reported.IsZero(), Unsent: last.Unsent}
	if last.Reported.After(phone.Contact) {
		phone.Contact = last.Reported
	}
	for _, p := range packs {
		if slices.Contains(phone.users, p.User) {
			continue
		}
		worker, err := accountOf(tx, p.User)
		if err != nil {
			return PhoneInUse{}, err
		}
		phone.users = append(phone.users, p.User)
		phone.Workers = append(phone.Workers, worker.Name)
	}
	return phone, nil
}
