package frontdesk

import (
	"context"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// An Announcement is one call, as everybody in the waiting room sees and hears it.
type Announcement struct {
	Serial uint64    `json:"serial" doc:"Grows with each call, also a repeated one"`
	Number string    `json:"number"`
	Place  string    `json:"place"`
	At     time.Time `json:"at"`
}

const (
	keptAnnouncements = 4
)

var announcementsRow = stored.Setting[[]Announcement]{ID: "announcements"} // of table.Settings, the latest first

func (svc *Service) announce(tx domain.Tx, a Announcement) error {
	var list []Announcement
	if _, err := announcementsRow.Get(tx, &list); err != nil {
		return err
	}
	if a.Serial = 1; len(list) > 0 {
		a.Serial += list[0].Serial
	}
	list = slices.DeleteFunc(list, func(old Announcement) bool { return old.Number == a.Number })
	tx.After(func() {
		svc.mu.Lock()
		defer svc.mu.Unlock()
		close(svc.nextCall)
		svc.nextCall = make(chan struct{})
	})
	return announcementsRow.Put(tx, slices.Insert(list[:min(len(list), keptAnnouncements-1)], 0, a))
}

// ListAnnouncements is Announcements for a program, which needs the permission to read the node's status.
func (svc *Service) ListAnnouncements(ctx context.Context, by domain.Actor) ([]Announcement, error) {
	if err := svc.cfg.Authorize(ctx, by, domain.ReadStatus, "", nil); err != nil {
		return nil, err
	}
	list, _, err := svc.Announcements()
	return list, err
}

// Announcements returns today's last calls, the latest first, and a channel that the next call
// closes. It asks for no account: the calls are public, and name nobody.
func (svc *Service) Announcements() (list []Announcement, next <-chan struct{}, err error) {
	svc.mu.Lock()
	next = svc.nextCall // before the read, so that no call falls between the two
	svc.mu.Unlock()
	err = svc.cfg.ViewImpersonal(func(tx domain.Tx) error {
		_, err := announcementsRow.Get(tx, &list)
		return err
	})
	isOld := func(a Announcement) bool { return domain.DayOf(a.At.In(svc.cfg.Zone)) != svc.cfg.Today() }
	return slices.DeleteFunc(list, isOld), next, err
}

var (
	// speakablePlace matches the places that the sound files in node/web/office/frontdeskui/voice can say.
	speakablePlace = regexp.MustCompile(`^(Loket|Ruang|Meja|Bengkel)( [1-9][0-9]{0,2}[A-Z]?| [A-Z]([1-9][0-9]{0,2})?)?$`)
	wordOrNumber   = regexp.MustCompile(`[a-z]+|[0-9]{1,3}`)
	numberNames    = strings.Fields("satu dua tiga empat lima enam tujuh delapan sembilan sepuluh sebelas")
)

// Sounds names the sound files that say a in Indonesian.
func (a Announcement) Sounds() (sounds []string) {
	for _, part := range wordOrNumber.FindAllString(strings.ToLower("nomor "+a.Number+" silakan "+a.Place), -1) {
		if n, err := strconv.Atoi(part); err == nil {
			sounds = append(sounds, spellNumber(n)...)
		} else {
			sounds = append(sounds, part)
		}
	}
	return sounds
}

// spellNumber writes 1 to 999 in Indonesian words, and 0 as none.
func spellNumber(n int) []string {
	switch {
	case n == 0:
		return nil
	case n <= len(numberNames):
		return []string{numberNames[n-1]}
	case n < 20:
		return append(spellNumber(n-10), "belas")
	case n < 100:
		return slices.Concat(spellNumber(n/10), []string{"puluh"}, spellNumber(n%10))
	case n < 200:
		return append([]string{"seratus"}, spellNumber(n%100)...)
	}
	return slices.Concat(spellNumber(n/100), []string{"ratus"}, spellNumber(n%100))
}
