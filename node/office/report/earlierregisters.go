package report

import (
	"slices"
	"strings"

	"serasi/node/cases/caseload/registerhistory"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/office/registers"
	"serasi/node/referrals/partner"
)

// bedsThen returns the beds that were in use at the end of a period. A house that was entered later counts if somebody
// lived in it by then, as after an import.
func bedsThen(dormitories []care.Dormitory, earlier registerhistory.Earlier, inhabited []care.ID) (beds []Thing) {
	for _, h := range dormitories {
		var then []registerhistory.Bed
		for _, b := range h.Beds {
			then = append(then, registerhistory.Bed{ID: string(b.ID), Closed: b.Closed})
		}
		switch was, hasChanged := earlier[table.Houses][string(h.ID)]; {
		case was != nil:
			then = was.Beds
		case hasChanged && !slices.Contains(inhabited, h.ID):
			continue
		}
		for _, b := range then {
			if !b.Closed {
				beds = append(beds, Thing{Kind: "bed", ID: string(h.ID) + "/" + b.ID})
			}
		}
	}
	return beds
}

// housesOf returns the houses of the taken beds and some further ones, sorted and each once.
func housesOf(taken map[string]bool, further []care.ID) []care.ID {
	houses := slices.Clone(further)
	for bed := range taken {
		house, _, _ := strings.Cut(bed, "/")
		houses = append(houses, care.ID(house))
	}
	slices.Sort(houses)
	return slices.Compact(houses)
}

// partnersThen keeps only the agreements of a partner that was entered later, because they have their own dates.
func (p period) partnersThen(today []partner.Partner, earlier registerhistory.Earlier) (then []partner.Partner) {
	for _, one := range today {
		switch was, hasChanged := earlier[table.Partners][string(one.Code)]; {
		case was != nil:
			one.Kind, one.Grade, one.GradeUntil, one.Ended = was.Kind, was.Grade, was.GradeUntil, was.Ended
		case !hasChanged:
		case slices.ContainsFunc(one.Agreements, func(m partner.Memo) bool { return m.From <= p.lastDay() }):
			one.Ended = true
		default:
			continue
		}
		then = append(then, one)
	}
	return then
}

// staffThen keeps somebody who was entered later if they have a first day, which then decides.
func staffThen(today []registers.Staff, earlier registerhistory.Earlier) (then []registers.Staff) {
	for _, one := range today {
		switch was, hasChanged := earlier[table.Staff][one.ID]; {
		case was != nil:
			one.Certificates = nil
			for _, c := range was.Certificates {
				one.Certificates = append(one.Certificates, registers.Certificate{Kind: c.Kind, Until: c.Until})
			}
		case hasChanged && one.From == "":
			continue
		}
		then = append(then, one)
	}
	return then
}

// signedThings returns what a figure counted when it was signed. Releases up to 0.7 kept no history of the registers.
func (s *snapshot) signedThings(code string) (_ []Thing, isKept bool) {
	if s == nil {
		return nil, false
	}
	return s.Things[code], s.Things != nil || !s.Report.Figure(code).List
}

// countRegistersThen counts beds, partners and staff as they stood at the end of the period.
func (s *session) countRegistersThen(p period, t tallies, taken map[string]bool, was *snapshot) error {
	earlier, err := registerhistory.At(s.tx, p.until, s.svc.now())
	if err != nil {
		return err
	}
	beds, isSigned := was.signedThings("beds")
	if !isSigned {
		erased, err := erasedCountsTable.Row(s.tx, domain.NodeOwner, p.month)
		if err != nil {
			return err
		}
		beds = bedsThen(s.registers.houses, earlier, housesOf(taken, erased.Inhabited))
	}
	countBeds(t, beds, taken)
	then := *s.registers
	then.partners, then.staff = p.partnersThen(then.partners, earlier), staffThen(then.staff, earlier)
	p.countRegisters(t, then)
	for _, code := range []string{"partners", "accredited"} {
		switch things, isSigned := was.signedThings(code); {
		case !isSigned:
		case was.Report.Figure(code).List:
			t[code] = &tally{value: float64(len(things)), things: things}
		default: // it was left to be entered by hand
			delete(t, code)
		}
	}
	return nil
}
