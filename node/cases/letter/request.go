package letter

import (
	"fmt"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// requestText opens a referral letter with what is asked for and how urgent it is. It also stands on the
// cover of a confidential letter, so it does not say why.
func requestText(c domain.Case, h *referral.Handoff) string {
	asked := "memberikan layanan yang diuraikan dalam surat ini"
	switch {
	case h != nil && h.Residential:
		asked = "menerima alih layanannya dan menyediakan satu tempat tidur"
	case h != nil && h.Kind == referral.Transfer:
		asked = "menerima alih layanannya" // that no bed was asked for does not say that none is needed
	}
	const opening = "Bersama ini kami merujuk penerima manfaat (PM) tersebut di bawah ini. Kami mohon kesediaan Saudara "
	return strings.TrimSpace(opening + asked + ". " + urgencyText(c, h))
}

// urgencyText is "" for a referral that is not urgent.
func urgencyText(c domain.Case, h *referral.Handoff) string {
	switch {
	case c.Urgency == domain.Within24h:
		return "Rujukan ini darurat dan perlu ditangani dalam 24 jam."
	case h != nil && h.Summary != nil && len(h.Summary.Dangers) > 0:
		return "Rujukan ini mendesak dan perlu segera ditangani."
	case c.Urgency == domain.Within3d:
		return "Rujukan ini mendesak dan perlu ditangani dalam 3 hari."
	}
	return ""
}

// ageText is the age in years, as exactly as it is known.
func ageText(p domain.Person, now time.Time) string {
	born, known := p.Born()
	if !known {
		return ""
	}
	youngest, oldest := born.Age(now)
	switch {
	case youngest == oldest:
		return fmt.Sprintf("%d tahun", youngest)
	case oldest-youngest <= 2:
		return fmt.Sprintf("sekitar %d tahun", (youngest+oldest)/2)
	}
	return fmt.Sprintf("antara %d dan %d tahun", youngest, oldest)
}
