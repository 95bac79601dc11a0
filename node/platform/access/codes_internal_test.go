package access

import (
	"encoding/base32"
	"testing"
	"time"
)

// The last six digits of the examples in RFC 6238, appendix B.
func TestOneTimeCodesOfTheStandard(t *testing.T) {
	secret := base32.StdEncoding.EncodeToString([]byte("12345678901234567890"))
	for at, code := range map[int64]string{
		59: "287082", 1111111109: "081804", 1111111111: "050471", 1234567890: "005924", 2000000000: "279037", 20000000000: "353130",
	} {
		if step, ok := codeStep(secret, code, time.Unix(at, 0)); !ok || step != at/period {
			t.Errorf("%s at %d: step %d, %v", code, at, step, ok)
		}
		if _, ok := codeStep(secret, code, time.Unix(at+2*period, 0)); ok {
			t.Errorf("%s is still taken a minute later", code)
		}
	}
}
