package care

import "strings"

// Private is true: not every reader of a case works with health.
func (Medicine) Private() bool { return true }

// Private is true, as of a Medicine.
func (Allergies) Private() bool { return true }

// Private is true, as of a Medicine.
func (Round) Private() bool { return true }

// InWords says m in Indonesian.
func (m Medicine) InWords() string {
	if m.Stopped != "" {
		return m.Name + " dihentikan: " + m.Stopped
	}
	m.Prescription = m.Decoded()
	when, until := "bila perlu", ""
	if len(m.Times) > 0 {
		when = "pukul " + strings.Join(m.Times, ", ")
	}
	if m.IsRare() {
		when = m.daysInWords() + " " + when
	}
	when = strings.Join(append([]string{when}, m.limitsInWords()...), ", ")
	if m.Until != "" {
		until = " sampai " + string(m.Until)
	}
	return joined(m.Name+", "+m.Dose+", "+when, "Mulai "+string(m.From)+until, "Resep "+m.Prescriber)
}

// InWords says a in Indonesian.
func (a Allergies) InWords() string {
	if a.To == "" {
		return "Tidak ada alergi"
	}
	return "Alergi: " + a.To
}

var doseWords = map[string]string{
	DoseTaken: "diminum", DoseRefused: "tidak mau", DoseWithheld: "tidak diberikan", DoseSlip: "salah catat",
	DoseUnknown: "tidak diketahui", DoseCancelled: "dibatalkan",
}

// InWords says r in Indonesian.
func (r Round) InWords() string {
	parts := []string{string(r.Day)}
	for _, d := range r.Doses {
		d = d.Decoded()
		text := d.What + " pukul " + d.Time + " " + doseWords[d.Outcome]
		if d.Outcome == DoseTaken && !d.GivenAt.IsZero() && !d.Estimated {
			text += " pada " + d.GivenAt.Format(instantInWords)
		}
		if d.Giver != "" {
			text += ", " + wordsGiver + d.Giver
		}
		parts = append(parts, joined(text, d.Remark))
	}
	return joined(parts...)
}
