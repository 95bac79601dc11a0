package web

import (
	"image"

	"serasi/node/referrals/directory"
)

// MapPoint is where a region lies on MapOutline.
func MapPoint(region string) (image.Point, bool) {
	at, known := directory.TownOf(region)
	return image.Pt(int((at[0]-mapWest)*mapScale), int((mapNorth-at[1])*mapScale)), known
}
