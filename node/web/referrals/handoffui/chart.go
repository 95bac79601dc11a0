package handoffui

import (
	"errors"

	"serasi/node/care/medicines"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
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
func (v *pageRequest) currentChart(h referral.Handoff) (*medicines.MedicineChart, error) {
	hasLeft := h.Box == referral.Out && h.Stage == "received"
	if h.Case == "" || hasLeft || h.Died || !v.May(domain.ReadCase) {
		return nil, nil
	}
	chart, err := medicines.Over(v.Cases).Chart(v.Ctx, v.By, h.Case, "")
	if errors.Is(err, domain.Forbidden) || errors.Is(err, domain.NotFound) {
		return nil, nil
	}
	if err != nil || chart.Whole == nil {
		return nil, err
	}
	return &chart, nil
}
