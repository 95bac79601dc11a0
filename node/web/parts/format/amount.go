package format

import (
	"regexp"
	"strings"
)

// typedAmount has a whole number with or without its groups, between the signs that offices put around rupiah.
var typedAmount = regexp.MustCompile(`^(?i:rp\.?|idr)?\s*(\d{1,3}(?:[.\s]\d{3})+|\d{1,3}(?:,\d{3}){2,}|\d+)(?:[.,]?-+|[.,]00?)?$`)

// PlainAmount returns the digits of an amount such as "Rp 300.000,-". Any other text stays as it is.
func PlainAmount(typed string) string {
	m := typedAmount.FindStringSubmatch(strings.ReplaceAll(typed, "\u00a0", " "))
	if m == nil {
		return typed
	}
	return strings.NewReplacer(".", "", ",", "", " ", "").Replace(m[1])
}
