sanquan_test(unit_consensus SOURCES certificate_test.cc conflict_test.cc pacemaker_test.cc reach_test.cc record_codec_test.cc restore_test.cc
             DEPENDS sanquan_consensus LABELS unit)
# Some of these files define the same names.
set_source_files_properties(conflict_test.cc reach_test.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
