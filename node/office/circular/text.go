package circular

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/multisig"
	"serasi/node/domain"
)

// Purpose is what officers sign a circular for.
const Purpose = multisig.ForCircular

// MaxFile is the size of the largest file of a circular.
const MaxFile = 256 << 10

const (
	maxTitle = 120
	maxText  = 1024
)

// A Text is what officers sign.
type Text struct {
	Kind     string    `json:"kind" doc:"form, laws, holidays, services, question or withdrawal; a later release may know more"`
	Name     string    `json:"name" doc:"The code of the form, the year of the holidays, the id of what is withdrawn, or the kind"`
	Version  int       `json:"version" doc:"Counts up for each kind and name"`
	Made     time.Time `json:"made"`
	Title    string    `json:"title"`
	Checksum string    `json:"checksum" doc:"SHA-256 of the file"`
}

func (t Text) String() string {
	return fmt.Sprintf("SERASI circular 1\nkind %s\nname %s\nversion %d\nmade %s\ntitle %s\nsha256 %s\n",
		t.Kind, t.Name, t.Version, t.Made.UTC().Format(time.RFC3339), t.Title, t.Checksum)
}

// ID names a circular at all balai alike.
func (t Text) ID() string { return broadcast.Checksum([]byte(t.String()))[:32] }

// subject is what the versions of a circular have in common.
func (t Text) subject() string { return t.Kind + " " + t.Name }

var textShape = regexp.MustCompile(
	`^SERASI circular 1\nkind ([a-z]{1,20})\nname ([\w-]{1,40})\nversion ([1-9]\d{0,3})\nmade (\S+)\ntitle ([^\p{C}\p{Zl}\p{Zp}\x{FFFD}]+)\nsha256 ([0-9a-f]{64})\n$`)

// ParseText reads exactly what String writes. The error is Invalid.
func ParseText(s string) (t Text, err error) {
	if m := textShape.FindStringSubmatch(s); m != nil && len(s) <= maxText {
		t = Text{Kind: m[1], Name: m[2], Title: m[5], Checksum: m[6]}
		t.Version, _ = strconv.Atoi(m[3])
		if t.Made, err = time.Parse(time.RFC3339, m[4]); err == nil && t.String() == s {
			return t, nil
		}
	}
	return Text{}, domain.JoinFieldErrors(domain.FieldError{Field: "text", Words: "is not the text of a circular"})
}

// Compose checks a file from Prepare, and returns the text of its first version. Next raises the version above
// those that are published. The error is Invalid.
func Compose(kind, title string, file []byte, now time.Time) (Text, error) {
	var f domain.Checker
	f.OneOf("kind", kind, Kinds...)
	if err := domain.JoinFieldErrors(f...); err != nil {
		return Text{}, err
	}
	return compose(kind, title, file, now)
}

func compose(kind, title string, file []byte, now time.Time) (Text, error) {
	var f domain.Checker
	f.Need("title", title, maxTitle)
	if err := domain.JoinFieldErrors(f...); err != nil {
		return Text{}, err
	}
	c, err := Read(kind, file)
	t, malformed := ParseText(Text{Kind: kind, Name: c.name(), Version: 1, Made: now, Title: title, Checksum: broadcast.Checksum(file)}.String())
	return t, cmp.Or(err, malformed)
}

// Next makes t the next version of its subject. If a colleague has proposed the same file as that, it is their text.
func (t Text) Next(known []Circular) Text {
	for _, x := range known {
		if x.subject() == t.subject() && x.State != Gathering {
			t.Version = max(t.Version, x.Version+1)
		}
		if x.Withdraws != nil && x.Withdraws.subject() == t.subject() { // a newcomer never gets that version itself
			t.Version = max(t.Version, x.Withdraws.Version+1)
		}
	}
	for _, x := range known {
		if x.subject() == t.subject() && x.Version == t.Version && x.Checksum == t.Checksum {
			return x.Text
		}
	}
	return t
}
