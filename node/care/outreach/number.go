package outreach

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// A balai counts its lines: SRK-001, SRK-002. After a restore it cannot know how far it had counted,
// so its numbers get a random tag: SRK-612-3F9C. Earlier releases know a line only by its count, so
// that goes on at a random place far ahead.
var listNumber = regexp.MustCompile(`^[A-Z0-9]{2,8}-[0-9]{3}(-[0-9A-F]{4})?$`)

// A series says how this balai numbers the lines of one list.
type series struct {
	Life time.Time `json:"life,omitzero"` // in which it began: see peerqueue.Post.Restored
	Tag  string    `json:"tag,omitempty"`
	Last int       `json:"last,omitempty"` // of a series with a tag
}

func splitNumber(number string) (plain, tag string) {
	if strings.Count(number, "-") < 2 {
		return number, ""
	}
	at := strings.LastIndex(number, "-")
	return number[:at], number[at+1:]
}

func joinNumber(plain, tag string) string { return strings.TrimSuffix(plain+"-"+tag, "-") }

var errFull = domain.Conflict.Because("this list is full; plan another trip")

func (s *Service) nextNumber(tx domain.Tx, t *tripRow) (string, error) {
	life, err := s.post.Restored(tx)
	if err != nil || t.Written >= maxWritten {
		return "", cmp.Or(err, errFull)
	}
	if !life.Equal(t.Series.Life) {
		id := s.cfg.NewID()
		dice, _ := strconv.ParseUint(id[:4], 16, 16)
		t.Series = series{Life: life, Tag: strings.ToUpper(id[len(id)-4:]), Last: 500 + int(dice%400)}
	}
	count := cmp.Or(t.Series.Last, t.Written)
	for range maxWritten {
		count = count%maxWritten + 1
		plain := fmt.Sprintf("%s-%03d", s.cfg.Balai, count)
		if taken, err := t.linesCounted(tx, plain); err != nil {
			return "", err
		} else if len(taken) > 0 {
			continue
		}
		if t.Written++; t.Series.Tag != "" {
			t.Series.Last = count
		}
		return joinNumber(plain, t.Series.Tag), nil
	}
	return "", errFull
}

// linesCounted returns the numbers of the lines with one count, whatever their tag.
func (t tripRow) linesCounted(tx domain.Tx, plain string) (numbers []string, err error) {
	err = tripPeopleTable.Scan(tx, t.Key, plain, func(number string, decode func(*personRow) error) (bool, error) {
		if count, _ := splitNumber(number); count != plain {
			return false, nil
		}
		var p personRow
		err := decode(&p)
		if !p.Displaced {
			numbers = append(numbers, number)
		}
		return true, err
	})
	return numbers, err
}

// displace makes room for another person under the number of p. A writer gives a number twice only if
// it runs an earlier release, or if its disk was set back without its noticing. It returns the row of
// the other person, who may have been displaced before.
func (t tripRow) displace(tx domain.Tx, p, other personRow) (personRow, error) {
	aside := func(x personRow) string {
		plain, _ := splitNumber(x.Number)
		sum := sha256.Sum256(fmt.Append(nil, x.Initials, x.SharedFacts))
		return fmt.Sprintf("%s-%X", plain, sum[:2])
	}
	number, was := p.Number, aside(other)
	if _, err := tripPeopleTable.Get(tx, t.Key, was, &other); err != nil {
		return other, err
	}
	other.Number, other.Displaced = number, false
	p.Number, p.Displaced = aside(p), true
	if err := tx.Delete(table.TripPeople, t.Key, was); err != nil {
		return other, err
	}
	return other, tripPeopleTable.Put(tx, t.Key, p.Number, p)
}
