package batch

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/disclosure"
)

// A ReceiptList is the paper on which people sign for what they got.
type ReceiptList struct {
	Lines    []ReceiptLine   `json:"lines"`
	Total    int64           `json:"total" doc:"In rupiah"`
	Omitted  int             `json:"omitted,omitempty" doc:"Recipients whose case you may no longer read"`
	Separate []domain.CaseID `json:"separate,omitempty" doc:"Confidential or restricted cases. Ask for the sheet of each with case"`
}

// A ReceiptLine is one recipient.
type ReceiptLine struct {
	Name    string     `json:"name"`
	Number  string     `json:"number"`
	Village string     `json:"village,omitempty"`
	Day     domain.Day `json:"day"`
	What    string     `json:"what" doc:"The item, or else the activity"`
	Amount  int        `json:"amount,omitempty"`
	Unit    string     `json:"unit,omitempty"`
	Value   int64      `json:"value,omitempty"`
}

// Receipts lists the services of a batch as the cases hold them now, by village and name. Everybody who signs
// reads the list, so a confidential or restricted case appears only when it is asked for alone.
func (s *Service) Receipts(ctx context.Context, by domain.Actor, id string, only domain.CaseID) (ReceiptList, error) {
	list := ReceiptList{Lines: []ReceiptLine{}}
	err := s.read(ctx, by, ofReceipt, id, func(r *domain.GuardedTx, h header, items []item) error {
		if h.Action != RecordService || h.State == Previewed || h.State.Busy() {
			return domain.Conflict.Because("only a finished batch of services has a receipt list")
		}
		for _, it := range items {
			if it.Entry == "" || only != "" && it.Case != only {
				continue
			}
			if err := list.add(r, it, only != ""); err != nil {
				return err
			}
		}
		return nil
	})
	slices.SortStableFunc(list.Lines, func(a, b ReceiptLine) int {
		return cmp.Or(cmp.Compare(a.Village, b.Village), cmp.Compare(a.Name, b.Name))
	})
	return stored.ZeroOnError(list, err)
}

func (list *ReceiptList) add(r *domain.GuardedTx, it item, alone bool) error {
	c, readable, err := r.Listed(domain.ReadCase, it.Case)
	if !readable {
		list.Omitted++
		return err
	}
	record, err := care.ServicesTable.Row(r, c.ID, it.Entry)
	if err != nil || record.ID == "" { // it was entered in error
		return err
	}
	if !alone && disclosure.OwnSheet(r, c.ID) {
		list.Separate = append(list.Separate, c.ID)
		return nil
	}
	// PersonOf leaves out what only a confidential case of the person says, even if the user may read that.
	person, err := domain.PersonOf(r, c)
	given := record.Data
	r.AlsoAbout(c.ID)
	list.Total += given.Value
	list.Lines = append(list.Lines, ReceiptLine{
		Name: person.Name(), Number: c.Number, Village: person.Village(),
		Day: given.Day, What: cmp.Or(given.Item, given.Activity), Amount: given.Amount, Unit: given.Unit, Value: given.Value,
	})
	return err
}
