package careparts

import (
	"strings"

	"serasi/node/domain/care"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/sliceutil"
)

// latestAid is how many of the times that a person got an item are listed.
const latestAid = 3

// EarlierAidWords says when a person got an item. It is empty if they never did.
func EarlierAidWords(v *web.PageRequest, earlier []care.ReceivedAid) string {
	if len(earlier) == 0 {
		return ""
	}
	var times []string
	for _, aid := range sliceutil.Take(earlier, latestAid) {
		details := []string{v.Day(aid.Day)}
		if aid.Value > 0 {
			details = append(details, i18n.Of(v.Ctx).Rupiah(aid.Value))
		}
		if aid.Balai != v.Balai {
			details = append(details, v.SpokenBalai(aid.Balai))
		}
		times = append(times, aid.Item+" ("+strings.Join(details, ", ")+")")
	}
	if more := len(earlier) - len(times); more > 0 {
		times = append(times, v.T("aid.earlier.more", "n", more))
	}
	return v.T("aid.earlier", "times", strings.Join(times, "; "))
}
