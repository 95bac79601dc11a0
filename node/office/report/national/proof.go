package national

import (
	"context"
	"encoding/json"
	"fmt"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/office/report"
)

// proofFormat names the file of a month's signed statements.
const proofFormat = "serasi-national/1"

// MaxProof bounds such a file, in bytes.
const MaxProof = 32 << 20

type proofFile struct {
	Format     string       `json:"format"`
	Federation string       `json:"federation"`
	Month      report.Month `json:"month"`
	Statements []signedText `json:"statements"`

	KeyHistory json.RawMessage `json:"keyHistory,omitempty"`
}

// Proof returns all statements of a month as they were signed, for Verify.
// The error is Invalid or Forbidden.
func (s *Service) Proof(ctx context.Context, by domain.Actor, m report.Month) (paging.File, error) {
	if err := domain.JoinFieldErrors(m.Check()...); err != nil {
		return paging.File{}, err
	}
	p := proofFile{Format: proofFormat, Federation: s.cfg.Federation, Month: m}
	err := s.read(ctx, by, m, "export statements "+string(m), func(tx *domain.GuardedTx) (err error) {
		all, err := s.statementsOf(tx, m)
		for _, st := range withoutVoid(all) {
			p.Statements = append(p.Statements, st.signed.forOthers())
		}
		return err
	})
	if err == nil {
		p.KeyHistory, err = s.cfg.KeyHistory(ctx)
	}
	if err != nil {
		return paging.File{}, err
	}
	content, err := json.MarshalIndent(p, "", " ")
	if err != nil {
		return paging.File{}, fmt.Errorf("write the statements: %w", err)
	}
	return paging.File{Name: "nasional-" + string(m) + ".json", Media: "application/json", Content: append(content, '\n')}, nil
}

// Verified is what a file of statements holds, added up anew.
type Verified struct {
	Federation  string                        `json:"federation"`
	Month       report.Month                  `json:"month"`
	Statements  int                           `json:"statements"`
	Fingerprint string                        `json:"fingerprint"`
	Keys        map[domain.BalaiCode][]string `json:"keys"` // that have signed, in hex
	Total       Figures                       `json:"total"`
	Balai       []CountryBalai                `json:"balai"`

	KeyHistory json.RawMessage `json:"-"` // as it stands in the file: the caller replays it for WithKeys

	statements []Statement
}

// Verify checks each signature in a file that Proof made. It needs no node and no network.
// The error is Invalid, and says which statement is wrong.
func Verify(content []byte) (Verified, error) {
	var p proofFile
	if len(content) > MaxProof || json.Unmarshal(content, &p) != nil || p.Format != proofFormat || len(p.Month.Check()) > 0 {
		return Verified{}, domain.Invalid.Because("this is no file of signed months, or it is damaged")
	}
	v := Verified{Federation: p.Federation, Month: p.Month, Statements: len(p.Statements), Keys: map[domain.BalaiCode][]string{}, KeyHistory: p.KeyHistory}
	var all []Statement
	seen := map[string]bool{}
	for i, t := range p.Statements {
		st, err := t.open()
		if err != nil || st.Month != p.Month || st.Federation != p.Federation || seen[st.id] {
			return Verified{}, domain.Invalid.Because("statement %d of the file was changed, or does not belong in it", i+1)
		}
		if by := string(st.Signer) + " " + t.Key; !seen[by] {
			v.Keys[st.Signer], seen[by] = append(v.Keys[st.Signer], t.Key), true
		}
		all, seen[st.id] = append(all, st), true
	}
	v.addUp(all)
	return v, nil
}

func (v *Verified) addUp(all []Statement) {
	v.statements = all
	v.Fingerprint, v.Balai = fingerprintOf(all), linesOf(nil, current(all), nil)
	v.Total = sumOf(v.Balai).Figures
}
