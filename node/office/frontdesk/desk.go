package frontdesk

import (
	"context"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/referral"
)

// A Desk is one service of the balai with a queue of its own.
type Desk struct {
	Letter       string          `json:"letter" doc:"A to Z; it begins the numbers of this desk"`
	Name         string          `json:"name" doc:"Never shown on the call screen"`
	Place        string          `json:"place" doc:"Loket, Ruang, Meja or Bengkel, then perhaps a number or a letter: Ruang 2B"`
	Bidang       referral.Bidang `json:"bidang,omitempty" doc:"rehabilitasi (if left out), jaminan, pemberdayaan or kemiskinan"`
	WaitMinutes  int             `json:"waitMinutes" doc:"Service standard: the longest wait"`
	ServeMinutes int             `json:"serveMinutes" doc:"Service standard: the longest time at the desk"`
	Targets      []string        `json:"targets,omitempty" doc:"Offices that this desk refers to"`
	Closed       bool            `json:"closed,omitempty" doc:"It gives no new numbers"`
}

// A DeskList is all desks of a balai, in the order of their letters.
type DeskList struct {
	Desks   []Desk `json:"desks"`
	Version uint64 `json:"version"`
}

const (
	maxDeskName    = 40
	maxDeskMinutes = 480
)

var desksRow = stored.Setting[DeskList]{ID: "desks"} // of table.Settings

// firstDesks are those of a balai that has not changed the list.
func firstDesks() []Desk {
	desk := func(letter, name, place string, bidang referral.Bidang, targets ...string) Desk {
		return Desk{Letter: letter, Name: name, Place: place, Bidang: bidang, WaitMinutes: 15, ServeMinutes: 30, Targets: targets}
	}
	return []Desk{
		desk("A", "Rehabilitasi sosial", "Loket 1", referral.Rehabilitation, "Dinas Sosial", "Puskesmas", "Rumah sakit"),
		desk("B", "Pendidikan", "Loket 2", referral.Protection, "Dinas Pendidikan", "Sekolah Luar Biasa"),
		desk("C", "Keterampilan kerja", "Loket 3", referral.Empowerment, "Dinas Tenaga Kerja", "Balai Latihan Kerja"),
		desk("D", "Rumah layak huni", "Loket 4", referral.Poverty, "Dinas Perumahan", "Dinas Sosial"),
		desk("E", "Perlindungan sosial", "Loket 5", referral.Protection, "Dinas Sosial", "Dukcapil", "BPJS Kesehatan"),
	}
}

func isDeskLetter(s string) bool { return len(s) == 1 && s >= "A" && s <= "Z" }

func (d Desk) check() (f domain.Checker) {
	if !isDeskLetter(d.Letter) {
		f.Addf("letter", "must be one letter from A to Z")
	}
	f.Need("name", d.Name, maxDeskName)
	if !speakablePlace.MatchString(d.Place) {
		f.Addf("place", "cannot be spoken; write Loket, Ruang, Meja or Bengkel with a number or a letter, such as Ruang 2B")
	}
	d.Bidang.Check(&f)
	checkMinutes := func(field string, n int) {
		if n < 1 || n > maxDeskMinutes {
			f.Addf(field, "must be 1 to %d minutes", maxDeskMinutes)
		}
	}
	checkMinutes("waitMinutes", d.WaitMinutes)
	checkMinutes("serveMinutes", d.ServeMinutes)
	if len(d.Targets) > domain.MaxCodes {
		f.Addf("targets", "has %d rows; at most %d are possible", len(d.Targets), domain.MaxCodes)
		return f
	}
	for _, target := range d.Targets {
		f.Need("targets", target, domain.MaxValue)
	}
	return f
}

// Desk returns the desk with a letter.
func (l DeskList) Desk(letter string) (Desk, bool) {
	return domain.First(l.Desks, func(d Desk) bool { return d.Letter == letter })
}

func loadDesks(tx domain.Tx) (l DeskList, err error) {
	found, err := desksRow.Get(tx, &l)
	if !found {
		l = DeskList{Desks: firstDesks(), Version: 1}
	}
	return l, err
}

// openDesk returns a desk that gives numbers; without a letter, the first.
func openDesk(tx domain.Tx, letter string) (Desk, error) {
	l, err := loadDesks(tx)
	d, found := domain.First(l.Desks, func(d Desk) bool { return !d.Closed && (letter == "" || d.Letter == letter) })
	if err == nil && !found {
		err = domain.JoinFieldErrors(domain.FieldError{Field: "desk", Words: "is not an open desk of this balai"})
	}
	return d, err
}

// deskOf always finds the desk of a ticket, because desks are closed and never removed.
func deskOf(tx domain.Tx, t Ticket) (Desk, error) {
	l, err := loadDesks(tx)
	d, _ := l.Desk(t.Desk)
	return d, err
}

// Desks returns the desks, closed ones too.
func (svc *Service) Desks(ctx context.Context, by domain.Actor) (l DeskList, err error) {
	err = svc.peek(ctx, by, func(tx *domain.GuardedTx) error {
		l, err = loadDesks(tx)
		return err
	}, domain.SetUp)
	return l, err
}

// SetDesk adds a desk, or replaces the one with its letter, in the list that was seen at version.
func (svc *Service) SetDesk(ctx context.Context, by domain.Actor, version uint64, d Desk) (l DeskList, err error) {
	if err := domain.JoinFieldErrors(d.check()...); err != nil {
		return l, err
	}
	d.Bidang = d.Bidang.OrDefault()
	err = svc.cfg.Write(ctx, by, domain.SetUp, "desk "+d.Letter, func(tx *domain.GuardedTx) error {
		if l, err = loadDesks(tx); err != nil {
			return err
		}
		if l.Version != version {
			return domain.Stale(l, d)
		}
		l.Desks = append(slices.DeleteFunc(l.Desks, func(old Desk) bool { return old.Letter == d.Letter }), d)
		slices.SortFunc(l.Desks, func(a, b Desk) int { return strings.Compare(a.Letter, b.Letter) })
		if !slices.ContainsFunc(l.Desks, func(d Desk) bool { return !d.Closed }) {
			return domain.JoinFieldErrors(domain.FieldError{Field: "closed", Words: "one desk must stay open"})
		}
		l.Version++
		return desksRow.Put(tx, l)
	})
	return l, err
}
