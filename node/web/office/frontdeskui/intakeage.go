package frontdeskui

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/office/frontdesk"
	"serasi/node/web/ui"
)

var (
	ageRange    = regexp.MustCompile(`(?i)^(\d{1,3}) *(?:-|–|sampai|s/?d|to) *(\d{1,3}) *(?:th|thn|tahun|years?)?$`)
	ageInMonths = regexp.MustCompile(`(?i)^(\d{1,2}) *(?:bulan|bln|months?)$`)
	datePart    = regexp.MustCompile(`\d+|\pL+`)
)

// born reads the one field for an age: a number of years, a range of years, or a date, month or year of birth.
func (v *pageRequest) born(form *ui.Form) (value string, estimated bool, err error) {
	typed := form.Trim("age")
	if typed == "" {
		return "", false, nil
	}
	today := v.Now().In(v.Zone)
	if date, ok := typedBirth(typed, today); ok {
		return date, false, nil
	}
	if found := ageInMonths.FindStringSubmatch(typed); found != nil {
		months, _ := strconv.Atoi(found[1]) // it is two digits
		return today.AddDate(0, -months, 1-today.Day()).Format("2006-01"), true, nil
	}
	err = domain.JoinFieldErrors(domain.FieldError{Field: "age", Words: v.T("intake.age.wrong")})
	if years := roughAge.FindStringSubmatch(typed); years != nil {
		value, err = v.bornOfAge(years[1], "")
	} else if years := ageRange.FindStringSubmatch(typed); years != nil {
		value, err = v.bornOfAge(years[1], years[2])
	}
	return value, true, err
}

// readVisitorAge keeps a birth date as it is. An estimate becomes one number of years, and of a range that is the middle.
// After an error the age is -1, which no ticket takes.
func (v *pageRequest) readVisitorAge(form *ui.Form, visitor *frontdesk.Visitor) error {
	born, isEstimate, err := v.born(form)
	if err != nil {
		visitor.Age = new(-1)
		return err
	}
	if !isEstimate {
		visitor.Born = born
		return nil
	}
	today := v.Now().In(v.Zone)
	if first, last, isRange := strings.Cut(born, ".."); isRange {
		visitor.Age = new(today.Year() - (domain.BirthYear(first)+domain.BirthYear(last)+1)/2)
		return nil
	}
	years := today.Year() - domain.BirthYear(born[:len("2006")])
	if birthday := born[len("2006"):]; birthday > today.Format("-01-02") {
		years--
	}
	visitor.Age = &years
	return nil
}

// typedBirth reads 17-08-1990, 17 Agustus 1990, 8/1990, 1990 or 1990-08-17. In 17-08-90 the year is the latest that has begun.
func typedBirth(typed string, today time.Time) (iso string, ok bool) {
	parts := datePart.FindAllString(strings.ToLower(typed), -1)
	if len(parts) == 0 || len(parts) > 3 {
		return "", false
	}
	if domain.BirthYear(parts[0]) == 0 {
		slices.Reverse(parts)
	}
	if short, err := strconv.Atoi(parts[0]); err == nil && len(parts) == 3 && len(parts[0]) == 2 {
		parts[0] = strconv.Itoa(today.Year() - (today.Year()-short)%100)
	}
	if len(parts) > 1 {
		parts[1] = ui.MonthNumber(parts[1])
	}
	layout := strings.Join([]string{"2006", "1", "2"}[:len(parts)], "-")
	day, err := time.Parse(layout, strings.Join(parts, "-"))
	return day.Format(time.DateOnly[:1+3*len(parts)]), err == nil && domain.BirthYear(parts[0]) != 0
}

// joinOldAgeFields moves into the one field what a stored draft of an earlier release has in three.
func joinOldAgeFields(form *ui.Form) {
	if born := form.Date("born"); born != "" {
		form.Values.Set("age", born)
	} else if form.Trim("age") != "" && form.Trim("age_to") != "" {
		form.Values.Set("age", form.Trim("age")+"-"+form.Trim("age_to"))
	}
	for _, name := range []string{"born.d", "born.m", "born.y", "age_to"} {
		form.Values.Del(name)
	}
}
