package national

import (
	"cmp"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/report"
)

const (
	statementFormat = 1
	signedDomain    = "SERASI national month v1\x00"

	// MaxStatement bounds a statement with its signature, in bytes.
	MaxStatement = 20 << 10

	maxFigures  = 250
	maxCount    = 1_000_000
	maxName     = 100
	maxRevision = 50
	maxOfSigner = 500 // statements of one month
	idDigits    = 20

	firstMonth report.Month = "2020-01"
)

// A Statement is what leaves a balai of one month. It names no person, not even the head.
type Statement struct {
	Format     int              `json:"format"`
	Federation string           `json:"federation"`
	Month      report.Month     `json:"month"`
	Balai      string           `json:"balai"` // its code; of one that has none, its name in small letters
	Name       string           `json:"name"`
	Region     string           `json:"region,omitempty"`
	Signer     domain.BalaiCode `json:"signer"` // if not Balai, it has entered that balai's table
	Revision   int              `json:"revision"`
	At         time.Time        `json:"at"`
	Figures    Figures          `json:"figures,omitempty"`
	Flaw       string           `json:"flaw,omitempty"`      // the true counts did not add up, so none has left
	Withdrawn  bool             `json:"withdrawn,omitempty"` // the table was entered by mistake

	id         string
	signed     signedText
	generation int  // of its key among those of its signer
	void       bool // its key was not valid, so it is in no sum
}

func (s Statement) entered() bool { return s.Balai != string(s.Signer) }

// outranks reports whether s counts instead of o. A balai's own word beats what others entered.
func (s Statement) outranks(o Statement) bool {
	switch {
	case s.void != o.void:
		return o.void
	case s.entered() != o.entered():
		return o.entered()
	case !s.entered() && s.generation != o.generation:
		return s.generation > o.generation
	}
	return s.follows(o)
}

// follows reports whether s is a later revision than o.
func (s Statement) follows(o Statement) bool {
	return cmp.Or(cmp.Compare(s.Revision, o.Revision), s.At.Compare(o.At), strings.Compare(s.id, o.id)) > 0
}

var (
	balaiShape  = regexp.MustCompile(`^([A-Z0-9]{2,8}|[a-z][a-z0-9-]{1,59})$`)
	figureShape = regexp.MustCompile(`^[a-z][a-zA-Z0-9.-]{1,69}$`)
)

// sound accepts figures that it does not know: a later release may count more.
func (s Statement) sound() bool {
	var f domain.Checker
	f.Need("name", s.Name, maxName)
	f.Text("flaw", s.Flaw, maxName)
	for code, c := range s.Figures {
		if !figureShape.MatchString(code) || c.N < 0 || c.N > maxCount {
			return false
		}
	}
	return len(f) == 0 && s.Format == statementFormat && len(s.Month.Check()) == 0 && s.Month >= firstMonth &&
		balaiShape.MatchString(s.Balai) && domain.IsBalai(s.Signer) && (s.Region == "" || domain.IsRegion(s.Region)) &&
		s.Revision >= 1 && s.Revision <= maxRevision && len(s.Figures) <= maxFigures
}

// A signedText is a Statement as it travels, is stored and stands in a file.
type signedText struct {
	Text      string `json:"text"`
	Key       string `json:"key"`       // Ed25519, in hex
	Signature string `json:"signature"` // over signedDomain and Text, in hex

	// Unvouched marks a statement in this balai's name that came from another member, under a key that this
	// node did not have then. It may be a thief's, so it is never signed again. The mark is only stored.
	Unvouched bool `json:"unvouched,omitempty"`
}

var nationalMonthsTable = stored.Table[signedText]{Name: table.NationalMonths}

func (t signedText) forOthers() signedText {
	t.Unvouched = false
	return t
}

func sign(s Statement, key ed25519.PrivateKey) (signedText, error) {
	text, err := json.Marshal(s)
	if err != nil {
		return signedText{}, fmt.Errorf("write a statement: %w", err)
	}
	return signText(string(text), key), nil
}

func signText(text string, key ed25519.PrivateKey) signedText {
	signature := ed25519.Sign(key, []byte(signedDomain+text))
	return signedText{Text: text, Key: hex.EncodeToString(key.Public().(ed25519.PublicKey)), Signature: hex.EncodeToString(signature)}
}

func (t signedText) id() string {
	sum := sha256.Sum256([]byte(t.Key + t.Text))
	return hex.EncodeToString(sum[:])[:idDigits]
}

var (
	errUnreadable = errors.New("the statement cannot be read")
	errForged     = errors.New("the signature does not fit the statement")
)

// read decodes t without looking at its signature.
func (t signedText) read() (s Statement, err error) {
	if len(t.Text) > MaxStatement || json.Unmarshal([]byte(t.Text), &s) != nil || !s.sound() {
		return Statement{}, errUnreadable
	}
	s.id, s.signed = t.id(), t
	return s, nil
}

// open is read for a text that its Key has signed. Whose key that is, the caller has to know.
func (t signedText) open() (Statement, error) {
	key, err1 := hex.DecodeString(t.Key)
	signature, err2 := hex.DecodeString(t.Signature)
	if errors.Join(err1, err2) != nil || len(key) != ed25519.PublicKeySize || hex.EncodeToString(key) != t.Key ||
		hex.EncodeToString(signature) != t.Signature || !ed25519.Verify(key, []byte(signedDomain+t.Text), signature) {
		return Statement{}, errForged
	}
	return t.read()
}

// A place is where a statement is stored: month/signer/id.
type place struct {
	month  report.Month
	signer domain.BalaiCode
	id     string
}

func (p place) row() string { return string(p.month) + "/" + string(p.signer) + "/" + p.id }

func placeOf(row string) place {
	month, rest, _ := strings.Cut(row, "/")
	signer, id, _ := strings.Cut(rest, "/")
	return place{report.Month(month), domain.BalaiCode(signer), id}
}

// eachKept walks the statements whose rows begin with prefix, in order. It decodes none.
func eachKept(tx domain.Tx, prefix string, f func(place, func(*signedText) error) error) error {
	return nationalMonthsTable.Scan(tx, domain.NodeOwner, prefix, func(row string, decode func(*signedText) error) (bool, error) {
		if !strings.HasPrefix(row, prefix) {
			return false, nil
		}
		return true, f(placeOf(row), decode)
	})
}

func placesOf(tx domain.Tx, prefix string) (list []place, err error) {
	err = eachKept(tx, prefix, func(p place, _ func(*signedText) error) error {
		list = append(list, p)
		return nil
	})
	return list, err
}

// statementsOf returns all revisions of all balai, also the void ones. Their signatures were checked when they came.
func (s *Service) statementsOf(tx domain.Tx, m report.Month) ([]Statement, error) {
	return s.statementsAt(tx, string(m)+"/")
}

func (s *Service) statementsAt(tx domain.Tx, prefix string) (list []Statement, err error) {
	err = eachKept(tx, prefix, func(p place, decode func(*signedText) error) error {
		var t signedText
		if err := decode(&t); err != nil {
			return err
		}
		st, err := t.read()
		if err != nil {
			return err
		}
		if st.Federation == s.cfg.Federation { // one from before a move ranks below every key of this federation
			st.judge(s.cfg.Members.Keys(p.signer))
		}
		list = append(list, st)
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read the statements of %s: %w", prefix, err)
	}
	return list, nil
}

// keep stores a statement, unless its signer has filled the month. Some room is reserved for a balai's own
// figures under a key that may sign now, so that a former key cannot crowd them out.
func keep(tx domain.Tx, s Statement, t signedText, maySign bool) error {
	limit := maxOfSigner
	if maySign && !s.entered() {
		limit += maxRevision
	}
	at := place{s.Month, s.Signer, ""}
	kept, err := placesOf(tx, at.row())
	if err != nil {
		return err
	}
	if len(kept) >= limit {
		return domain.TooMany.Because("this balai has entered too many tables for one month")
	}
	at.id = t.id()
	return nationalMonthsTable.Put(tx, domain.NodeOwner, at.row(), t)
}

// slug is the id of a balai without a code: "Sentra Terpadu Inten Soeweno" is inten-soeweno.
func slug(name string) string {
	words := strings.FieldsFunc(strings.ToLower(strings.NewReplacer("'", "", "’", "").Replace(name)), func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < '0' || r > '9')
	})
	for len(words) > 1 && (words[0] == "sentra" || words[0] == "terpadu") {
		words = words[1:]
	}
	return strings.Join(words, "-")
}

// current returns the statement that counts for each balai. What was entered for a balai by its name
// gives way once it has a code, or it would count twice.
func current(all []Statement) map[string]Statement {
	now := map[string]Statement{}
	for _, s := range all {
		if was, found := now[s.Balai]; !found || s.outranks(was) {
			now[s.Balai] = s
		}
	}
	for id, s := range now {
		if s.Withdrawn || s.void {
			delete(now, id)
		}
	}
	for id, s := range now {
		if name := slug(s.Name); name != id && domain.IsBalai(domain.BalaiCode(id)) && !domain.IsBalai(domain.BalaiCode(name)) {
			delete(now, name)
		}
	}
	return now
}
