package medicines

import (
	"cmp"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
)

// withoutPrescriber is the stored prescriber of a single dose.
const withoutPrescriber = "tanpa resep"

// listSingleDose makes a line for a medicine that was taken once, and lets in name it. Its order holds for one minute,
// so nothing is ever offered, and the dose still counts for every limit of its substance. The draft may be nil.
func (c *change) listSingleDose(in *NewDose) (*draft, error) {
	now := c.loader.Now
	if err := in.checkSingle(now); err != nil {
		return nil, err
	}
	in.GivenAt = cmp.Or(in.GivenAt, now).In(now.Location())
	name := strings.TrimSpace(in.Unlisted)
	if c.repeatsSingle(in, name) {
		return nil, nil
	}
	d, err := c.draft("")
	if err != nil {
		return nil, err
	}
	start := in.GivenAt.Truncate(time.Minute)
	d.step.Data.Prescription = care.Prescription{
		Name: name, Dose: strings.TrimSpace(in.Amount), Prescriber: withoutPrescriber, Confidentiality: care.ConfidentialityOfMedicine(name),
		From: domain.DayOf(start), Until: domain.DayOf(start), StartsAt: start, EndsAt: start.Add(time.Minute),
	}
	// It names no stop or allergy as seen, so that they hold the dose.
	if _, err := d.see(MedicineConfirmation{}, false); err != nil {
		return d, err
	}
	if _, err := d.save(0); err != nil {
		return d, err
	}
	in.Medicine, c.Chart = d.step.Data.Line, c.With([]medchart.Step{d.step}, nil)
	return d, nil
}

func (in NewDose) checkSingle(now time.Time) error {
	var faults domain.Checker
	faults.Need("unlisted", in.Unlisted, domain.MaxValue)
	faults.Need("amount", in.Amount, domain.MaxValue)
	faults.OneOf("outcome", in.Outcome, care.DoseTaken)
	if in.Time != "" {
		faults.Addf("time", "does not go with %s", "unlisted")
	}
	if len(faults) > 0 {
		return domain.JoinFieldErrors(faults...)
	}
	return in.check(now)
}

// repeatsSingle lets in name the dose that the same request has stored before, if there is one.
func (c *change) repeatsSingle(in *NewDose, name string) bool {
	for _, line := range c.Lines() {
		order := line.Head().Data
		if order.Prescriber != withoutPrescriber || order.Name != name {
			continue
		}
		slot, _ := line.JustGiven(in.GivenAt, resentWithin)
		if last, settled := slot.Settled(); settled && last.By == c.by.User && last.Medicine == line.ID {
			in.Medicine, in.GivenAt, in.Extra, in.IfOffered = line.ID, last.GivenAt, slot.Extra, false
			return true
		}
	}
	return false
}
