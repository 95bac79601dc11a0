package frontdeskui

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/web/ui"
)

var (
	ageRange = regexp.MustCompile(`(?i)^(\d{1,3}) *(?:-|–|sampai|s/?d|to) *(\d{1,3}) *(?:th|thn|tahun|years?)?$`)
	datePart = regexp.MustCompile(`\d+|\pL+`)
)

// monthNames are how the months begin, in Indonesian and then in English.
var monthNames = strings.Fields("jan feb mar apr mei jun jul agu sep okt nov des jan feb mar apr may jun jul aug sep oct nov dec")

// born reads the one field for an age: a number of years, a range of years, or a date, month or year of birth.
func (v *visit) born(form *ui.Form) (value string, estimated bool, err error) {
	typed := form.Trim("age")
	if typed == "" {
		return "", false, nil
	}
	if date, ok := typedBirth(typed); ok {
		return date, false, nil
	}
	err = domain.Faulty(domain.Fault{Field: "age", Words: v.T("intake.age.wrong")})
	if years := roughAge.FindStringSubmatch(typed); years != nil {
		value, err = v.bornOfAge(years[1], "")
	} else if years := ageRange.FindStringSubmatch(typed); years != nil {
		value, err = v.bornOfAge(years[1], years[2])
	}
	return value, true, err
}

// typedBirth reads 17-08-1990, 17 Agustus 1990, 8/1990, 1990 or 1990-08-17.
func typedBirth(typed string) (iso string, ok bool) {
	parts := datePart.FindAllString(strings.ToLower(typed), -1)
	if len(parts) == 0 || len(parts) > 3 {
		return "", false
	}
	if domain.BirthYear(parts[0]) == 0 {
		slices.Reverse(parts)
	}
	if len(parts) > 1 {
		if month := slices.IndexFunc(monthNames, func(name string) bool { return strings.HasPrefix(parts[1], name) }); month >= 0 {
			parts[1] = strconv.Itoa(month%12 + 1)
		}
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
