package caseload

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"strings"
	"time"

	"serasi/node/cases/caseload/internal/formdrafts"
	"serasi/node/cases/phoneseal"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// A telephone without network seals each visit to a public key of the node, and keeps neither a
// key that opens it nor a list of people. So the writer names the person inside the seal. Only a case
// number files a visit by itself: a name may be that of somebody else, whom the writer no longer or
// not yet sees. deploy/guide/integration/offline-notes.md has the format.

// OfflineRule says whether telephones may keep visits until they have a network.
type OfflineRule struct {
	Allowed bool   `json:"allowed"`
	Key     string `json:"key,omitempty" doc:"While it is allowed: the P-256 public key to seal visits to, in base64"`
}

// offlineRow is the stored rule. The key outlives a ban, because telephones may still hold visits.
type offlineRow struct {
	Allowed bool   `json:"allowed"`
	Private []byte `json:"private"`
}

const (
	sealPurpose = "serasi visit 1"
)

var offlineSetting = stored.Setting[offlineRow]{ID: "offline visits"}

// A VisitReceipt lets a telephone forget a visit.
type VisitReceipt struct {
	Filed bool `json:"filed" doc:"It is in the case. Otherwise it waits on the page /lapangan for its writer to choose the person"`
}

var visitReceiptsTable = stored.Table[VisitReceipt]{Name: table.VisitReceipts}

// fieldVisit is what a seal holds.
type fieldVisit struct {
	Who  string    `json:"who"` // a case number or a whole name
	At   time.Time `json:"at"`
	Text string    `json:"text"`

	Unfinished bool `json:"unfinished"` // its page was closed before it was saved, so its writer must read it before it is filed
}

func readOfflineRow(tx domain.Tx) (offlineRow, error) {
	return offlineSetting.Value(tx)
}

func (row offlineRow) rule() (OfflineRule, error) {
	if !row.Allowed {
		return OfflineRule{}, nil
	}
	key, err := phoneseal.PublicKey(row.Private)
	return stored.ZeroOnError(OfflineRule{Allowed: true, Key: key}, err)
}

// Offline returns the rule of the balai to anybody who works there.
func (a Assistance) Offline(_ context.Context, by domain.Actor) (OfflineRule, error) {
	row, err := setting(a.cs, by, readOfflineRow)
	if err != nil {
		return OfflineRule{}, err
	}
	return row.rule()
}

// AllowOffline sets the rule. Only the kepala balai may.
func (a Assistance) AllowOffline(ctx context.Context, by domain.Actor, allowed bool) (rule OfflineRule, err error) {
	what := "off"
	if allowed {
		what = "on"
	}
	err = a.cs.cfg.Write(ctx, by, access.AllowOffline, what, func(tx *domain.GuardedTx) error {
		row, err := readOfflineRow(tx)
		if err != nil {
			return err
		}
		if row.Allowed = allowed; allowed && row.Private == nil {
			if row.Private, err = phoneseal.NewKey(); err != nil {
				return err
			}
		}
		if rule, err = row.rule(); err != nil {
			return err
		}
		return offlineSetting.Put(tx, row)
	})
	return stored.ZeroOnError(rule, err)
}

// ReceiveVisit takes a sealed visit once, however often it is sent. Its writer cannot read or mend
// it on the telephone, so a visit that no case takes becomes a draft and is not refused. So does an unfinished one.
//
// The error is Forbidden, or Invalid if it was not sealed for this node and this account. It is ErrTooManyDrafts if
// by has too many unfiled visits; the phone then keeps this one.
func (a Assistance) ReceiveVisit(ctx context.Context, by domain.Actor, sealed string) (VisitReceipt, error) {
	var row offlineRow
	err := a.cs.cfg.Peek(ctx, by, access.Assist, ofNotes, func(r *domain.GuardedTx) (err error) {
		if err = assists(r, by); err == nil {
			row, err = readOfflineRow(r)
		}
		return err
	})
	if err != nil {
		return VisitReceipt{}, err
	}
	visit, id, err := unsealVisit(row.Private, by.User, sealed)
	if err != nil {
		return VisitReceipt{}, domain.JoinFieldErrors(domain.FieldError{
			Field: "sealed",
			Words: "was not sealed for this balai and this account",
		})
	}
	if to := a.CaseNumbered(by, visit.Who); to != "" && !visit.Unfinished {
		receipt, err := a.receiveOnce(ctx, by, id, true, func(r *domain.GuardedTx) error { return a.fileVisit(r, by, to, visit) })
		if kind, _ := domain.Explain(err); err == nil || kind == domain.Internal {
			return receipt, err
		}
	}
	return a.receiveOnce(ctx, by, id, false, func(r *domain.GuardedTx) error {
		d := Draft{Form: UnfiledVisit + id, By: by.User, At: a.cs.now(), Fields: map[string][]string{
			"who":  {visit.Who},
			"day":  {string(domain.DayOf(visit.At.In(a.cs.cfg.Zone)))},
			"text": {visit.Text},
		}}
		if err := assists(r, by); err != nil {
			return err
		}
		if err := formdrafts.CheckRoomForVisit(r, d); err != nil {
			return err
		}
		return put(r, formdrafts.DraftsTable, "", formdrafts.RowID(by.User, d.Form), d)
	})
}

// CaseNumbered returns the case of a number if by helps with it, or did until it was closed; else "".
func (a Assistance) CaseNumbered(by domain.Actor, number string) (found domain.CaseID) {
	if number = strings.TrimSpace(number); number == "" || len(number) > domain.MaxValue {
		return ""
	}
	ids := a.cs.cfg.Index.Find(domain.Query{Text: number, Limit: maxLimit})
	_ = a.cs.cfg.ViewImpersonal(func(tx domain.Tx) error { // a case that cannot be read is not found
		for _, id := range ids {
			c, err := domain.CaseOf(domain.UnguardedTx(tx), id)
			if err == nil && strings.EqualFold(c.Number, number) && a.authorizer().CheckRead(tx, by, access.Assist, &c) == nil {
				found = id
			}
		}
		return nil
	})
	return found
}

// lateVisitDays is how long a closed case still takes the visits that were made before it ended.
const lateVisitDays = 90

func (f *caseTx) takesLateVisit(n OwnNote) bool {
	return f.c.State == domain.Closed && n.Kind == "visit" && !n.At.IsZero() &&
		f.day(n.At) <= f.day(f.c.Ended) && f.now.Before(f.c.Ended.AddDate(0, 0, lateVisitDays))
}

// errReceived ends a transaction without a line: nothing was done.
var errReceived = errors.New("the visit was received before")

// receiveOnce runs keep in one transaction with the receipt, unless there is a receipt.
func (a Assistance) receiveOnce(
	ctx context.Context, by domain.Actor, id string, filed bool, keep func(*domain.GuardedTx) error,
) (receipt VisitReceipt, err error) {
	err = a.cs.cfg.WriteVia(ctx, by, access.Assist, ofNotes, func(r *domain.GuardedTx) error {
		if found, err := visitReceiptsTable.Get(r, domain.NodeOwner, id, &receipt); found || err != nil {
			return cmp.Or(err, errReceived)
		}
		if err := keep(r); err != nil {
			return err
		}
		receipt.Filed = filed
		return visitReceiptsTable.Put(r, domain.NodeOwner, id, receipt)
	})
	if errors.Is(err, errReceived) {
		err = nil
	}
	return stored.ZeroOnError(receipt, err)
}

func (a Assistance) fileVisit(r *domain.GuardedTx, by domain.Actor, id domain.CaseID, visit fieldVisit) error {
	c, err := r.Case(access.Assist, id)
	if err != nil {
		return err
	}
	if a.cs.day(visit.At) < a.cs.day(c.Opened) {
		return domain.Invalid.Because("the clock of the phone was wrong")
	}
	f := a.cs.caseIn(r, c, by.User)
	if _, err := f.addOwnNote(by, OwnNote{Kind: "visit", Text: visit.Text, At: visit.At}); err != nil {
		return err
	}
	if danger.Suspected(visit.Text) { // such a visit cannot say that it is urgent
		return f.askToCheck()
	}
	return nil
}

// unsealVisit opens a visit and returns the id that it is received under.
func unsealVisit(private []byte, writer domain.UserID, text string) (visit fieldVisit, id string, err error) {
	sealed, err := base64.StdEncoding.DecodeString(text)
	if err != nil || len(sealed) > formdrafts.MaxSize {
		return visit, "", domain.Invalid
	}
	plain, err := phoneseal.Open(private, sealPurpose, string(writer), sealed)
	if err == nil {
		err = json.Unmarshal(plain, &visit)
	}
	hash := sha256.Sum256(sealed)
	return visit, hex.EncodeToString(hash[:16]), err
}
