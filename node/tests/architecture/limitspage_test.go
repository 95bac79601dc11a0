package architecture_test

import (
	"flag"
	"fmt"
	"go/constant"
	"go/types"
	"path"
	"strconv"
	"testing"
	"text/template"
	"time"

	"serasi/node/tests/nodetest/guidepage"
)

var update = flag.Bool("update", false, "rewrite deploy/guide/reference/limits.md and the lists of packages")

// The values come from the type checker, so that no constant has to be exported for the guide.
func TestLimitsPageIsCurrent(t *testing.T) {
	constants := map[string][]constant.Value{}
	for _, object := range typed(t).info.Defs {
		if c, ok := object.(*types.Const); ok && c.Parent() == c.Pkg().Scope() {
			name := path.Base(c.Pkg().Path()) + "." + c.Name()
			constants[name] = append(constants[name], c.Val())
		}
	}
	as := func(format func(int64) string) func(string) (string, error) {
		return func(name string) (string, error) {
			if len(constants[name]) != 1 {
				return "", fmt.Errorf("%d constants are named %s", len(constants[name]), name)
			}
			value, exact := constant.Int64Val(constant.ToInt(constants[name][0]))
			if !exact {
				return "", fmt.Errorf("%s is not an integer", name)
			}
			return format(value), nil
		}
	}
	guidepage.Check(t, "reference/limits.md", template.FuncMap{
		"count":    as(withCommas),
		"year":     as(func(n int64) string { return strconv.FormatInt(n, 10) }),
		"size":     as(byteSize),
		"duration": as(func(n int64) string { return guidepage.Duration(time.Duration(n)) }),
	}, nil, *update)
}

func withCommas(n int64) string {
	if n < 1000 {
		return strconv.FormatInt(n, 10)
	}
	return fmt.Sprintf("%s,%03d", withCommas(n/1000), n%1000)
}

// byteSize writes n in the largest unit that needs no rounding.
func byteSize(n int64) string {
	units := []string{"bytes", "KiB", "MiB", "GiB"}
	for n%1024 == 0 && len(units) > 1 {
		n /= 1024
		units = units[1:]
	}
	return withCommas(n) + " " + units[0]
}
