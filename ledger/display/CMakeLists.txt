set(word_files words/placeholders.tsv words/access_levels.tsv words/access_questions.tsv words/fact_endings.tsv words/facts.tsv words/free_text.tsv words/heading_parts.tsv words/heading_patterns.tsv words/inventory_headings.tsv words/invoice_headings.tsv words/languages.tsv words/licences.tsv words/media_types.tsv words/office_words.tsv words/paper.tsv words/paper_style.tsv words/periods.tsv words/records.tsv words/right_proof.tsv words/traditional.tsv words/year_report.tsv words/year_tables.tsv)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${word_files})
foreach(file ${word_files})
  get_filename_component(name ${file} NAME_WE)
  file(READ ${file} text)
  string(APPEND WORD_FILES "{\"${name}\", R\"words(${text})words\"},\n")
endforeach()
configure_file(embedded_words.cc.in ${CMAKE_CURRENT_BINARY_DIR}/embedded_words.cc @ONLY)

sanquan_library(
  display
  SOURCES csv_writer.cc numerals.cc paper.cc sheet.cc shell_quoting.cc time_text.cc visible_text.cc
          word_tables.cc year_paper.cc year_tables.cc ${CMAKE_CURRENT_BINARY_DIR}/embedded_words.cc
  DEPENDS sanquan_base)
if(SANQUAN_PROGRAMS)
  sanquan_library(console_files SOURCES console_files.cc DEPENDS sanquan_base)
endif()
