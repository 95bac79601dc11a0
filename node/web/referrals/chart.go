package referrals

import (
	"errors"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/internal/medicines"
)

// letterHealth is the health text of an offer. Where the case is, its copy of the medicine chart is left out.
func letterHealth(h referral.Handoff) string {
	if h.Case == "" {
		return h.Summary.Health
	}
	_, rest := caseload.SplitHealthText(h.Summary.Health)
	return rest
}

// currentChart is nil if the case is not here, after a death, or if the reader may not see its medicines.
func (v *visit) currentChart(h referral.Handoff) (*medicines.MedicineChart, error) {
	hasLeft := h.Box == referral.Out && h.Stage == "received"
	if h.Case == "" || hasLeft || h.Died || !v.May(casework.ReadCase) {
		return nil, nil
	}
	chart, err := medicines.Over(v.cases).Chart(v.Ctx, v.By, h.Case, "")
	if errors.Is(err, casework.Forbidden) || errors.Is(err, casework.NotFound) {
		return nil, nil
	}
	if err != nil || chart.Whole == nil {
		return nil, err
	}
	return &chart, nil
}
