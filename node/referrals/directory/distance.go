package directory

import (
	"math"
	"strings"
)

// farAway is the distance in km from which nobody goes there and back by road in a day or two.
const farAway = 750

// kilometres is the straight line between two regions, rounded to what towns can tell. It is 0 if
// they know no place for one of them, or cannot tell the two apart.
func kilometres(from, to string) int {
	a, knowsFrom := TownOf(from)
	b, knowsTo := TownOf(to)
	if !knowsFrom || !knowsTo {
		return 0
	}
	const perDegree = 111.2
	eastward := (a[0] - b[0]) * math.Cos((a[1]+b[1])/2*math.Pi/180) // so near the equator a plane is enough
	km, step := perDegree*math.Hypot(eastward, a[1]-b[1]), 10.0
	if km > 200 {
		step = 50
	}
	return int(math.Round(km/step) * step)
}

// TownOf is where a region is, in degrees east and north: its own town, or the
// capital of its province.
func TownOf(region string) (at [2]float64, known bool) {
	region = region[:min(len(region), 5)]
	if at, known = towns[region]; !known {
		province, _, _ := strings.Cut(region, ".")
		at, known = towns[province]
	}
	return at, known
}

// towns are the capitals of the provinces, and the towns in which units of the
// ministry stand, to a tenth of a degree: enough for a picture and a rough distance.
var towns = map[string][2]float64{
	"11": {95.3, 5.5}, "12": {98.7, 3.6}, "13": {100.4, -0.9}, "14": {101.4, 0.5}, "15": {103.6, -1.6}, "16": {104.8, -3.0}, "17": {102.3, -3.8},
	"18": {105.3, -5.4}, "19": {106.1, -2.1}, "21": {104.5, 0.9}, "31": {106.8, -6.2}, "32": {107.6, -6.9}, "33": {110.4, -7.0}, "34": {110.4, -7.8},
	"35": {112.8, -7.3}, "36": {106.2, -6.1}, "51": {115.2, -8.7}, "52": {116.1, -8.6}, "53": {123.6, -10.2}, "61": {109.3, 0.0}, "62": {113.9, -2.2},
	"63": {114.8, -3.4}, "64": {117.1, -0.5}, "65": {117.4, 2.8}, "71": {124.8, 1.5}, "72": {119.9, -0.9}, "73": {119.4, -5.1}, "74": {122.5, -4.0},
	"75": {123.1, 0.5}, "76": {118.9, -2.7}, "81": {128.2, -3.7}, "82": {127.4, 0.8}, "91": {140.7, -2.5}, "92": {134.1, -0.9}, "93": {140.4, -8.5},
	"94": {135.5, -3.4}, "95": {138.9, -4.1}, "96": {131.3, -0.9},
	"32.01": {106.9, -6.5}, "32.75": {107.0, -6.2}, "33.02": {109.2, -7.4}, "33.08": {110.2, -7.5}, "33.18": {111.0, -6.8}, "33.23": {110.2, -7.3},
	"33.72": {110.8, -7.6}, "51.02": {115.1, -8.5}, "73.05": {119.4, -5.4}, "73.06": {119.5, -5.3},
}
